package dev.grapevine.cli.dev;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.grapevine.cli.demo.Browser;
import java.io.IOException;
import java.time.Duration;

/** Uses the workbench in a browser. Each step waits for its element, which is found by a CSS selector. */
record WorkbenchUser(Browser browser) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Loads a page, and waits until the previous one has gone. */
    void opens(String url) throws IOException {
        browser.evaluate("window.previous = true; location.href = '" + url + "'");
        awaits("!window.previous && document.readyState === 'complete'");
    }

    /** Waits until an element has some texts in this order. */
    void sees(String selector, String... texts) {
        eventually(TIMEOUT, () -> assertThat(browser.text(selector)).containsSubsequence(texts));
    }

    void seesNo(String selector, String text) {
        eventually(TIMEOUT, () -> assertThat(browser.text(selector)).doesNotContain(text));
    }

    /** Clicks the first visible button or label with a text. */
    void clicks(String within, String text) {
        awaits("""
                {
                  const found = [...document.querySelectorAll('%s :is(button:enabled, label)')]
                    .find(each => each.checkVisibility() && each.textContent === %s);
                  found?.click();
                  found !== undefined;
                }
                """.formatted(within, TextNode.valueOf(text)));
    }

    void focuses(String selector) {
        awaits(
                "{ const field = document.querySelector('%s'); field?.focus(); field?.select(); field === document.activeElement; }"
                        .formatted(selector));
    }

    void types(String selector, String text) throws IOException {
        focuses(selector);
        browser.type(text);
    }

    void fillsIn(String function, String... arguments) throws IOException {
        clicks("#functions", function);
        for (int i = 0; i < arguments.length; i++) {
            types("#arguments .field:nth-child(" + (i + 1) + ") textarea", arguments[i]);
        }
    }

    void commits(String function, String... arguments) throws IOException {
        fillsIn(function, arguments);
        clicks("#call", "Submit");
        sees("#result", "VALID Block");
    }

    void finds(String wanted) throws IOException {
        types("#wanted", wanted);
        browser.press(Browser.Key.ENTER);
    }

    void closesTheDialog() throws IOException {
        browser.press(Browser.Key.ESCAPE);
        awaits("!document.querySelector('dialog').open");
    }

    void awaits(String condition) {
        eventually(
                TIMEOUT,
                () -> assertThat(browser.evaluate(condition)).as(condition).isEqualTo("true"));
    }
}
