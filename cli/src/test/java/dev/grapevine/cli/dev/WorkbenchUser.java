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

    /** Clicks the first visible button or label with a text, once it is ready. */
    void clicks(String within, String text) {
        awaits("""
                {
                  const found = [...document.querySelectorAll('%s :is(button:enabled, label)')]
                    .find(each => each.checkVisibility() && !each.closest('[aria-busy=true]') && each.textContent === %s);
                  found?.click();
                  found !== undefined;
                }
                """.formatted(within, TextNode.valueOf(text)));
    }

    /** Double-clicks a button so slowly that the page has reacted to the first click. Returns the changes that the second click has requested. */
    String doubleClicks(String selector, Runnable awaitReaction) throws IOException {
        awaits("document.querySelector('%s:enabled:not([aria-busy=true] *)') !== null".formatted(selector));
        browser.evaluate("""
                {
                  const button = document.querySelector('%s');
                  button.scrollIntoView({block: 'center'});
                  window.box = button.getBoundingClientRect();
                }
                """.formatted(selector));
        double x = Double.parseDouble(browser.evaluate("box.right - 10"));
        double y = Double.parseDouble(browser.evaluate("box.top + box.height / 2"));
        browser.click(x, y, 1);
        awaitReaction.run();
        browser.evaluate("""
                {
                  const send = fetch;
                  window.posted = [];
                  fetch = (url, options) => { options?.method === 'POST' && posted.push(url); return send(url, options); };
                }
                """);
        // The reaction may have moved the button, which must not be the reason why the second click does nothing.
        browser.evaluate(
                "scrollBy(0, document.querySelector('%s').getBoundingClientRect().top - box.top)".formatted(selector));
        browser.click(x, y, 2);
        return browser.evaluate("posted.join()");
    }

    void saves(String name) throws IOException {
        types("#name", name);
        clicks("#controls", "Save");
        sees("#outcome", "saved as " + name);
    }

    void restores(String name) throws IOException {
        browser.select("#saved", name);
        clicks("#controls", "Restore");
        clicks("dialog", "Restore");
        sees("#outcome", "returned to the state " + name);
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
        awaits("!document.querySelector('dialog[open]')");
    }

    void awaits(String condition) {
        eventually(
                TIMEOUT,
                () -> assertThat(browser.evaluate(condition)).as(condition).isEqualTo("true"));
    }
}
