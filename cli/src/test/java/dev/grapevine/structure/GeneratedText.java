package dev.grapevine.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares the generated text in a file with its source, and rewrites the file first with {@code -Dgenerate=true}. */
final class GeneratedText {
    private static final String END = "\n<!-- End of the generated part. -->";

    private GeneratedText() {}

    /** Checks the part of a page between the line {@code begin} and the end marker. */
    static void assertPart(Path page, String begin, String expected) throws IOException {
        String text = Files.readString(page);
        assertThat(text).contains(begin, END);
        assertRest(page, begin, expected + text.substring(text.indexOf(END)));
    }

    /** Checks all that follows the line {@code begin}. */
    static void assertRest(Path page, String begin, String expected) throws IOException {
        String text = Files.readString(page);
        assertThat(text).contains(begin);
        assertFile(page, text.substring(0, text.indexOf(begin)) + begin + expected);
    }

    static void assertFile(Path file, String expected) throws IOException {
        if (Boolean.getBoolean("generate")) {
            Files.writeString(file, expected);
        }
        assertThat(file)
                .as("run this test with -Dgenerate=true to update the file")
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(expected);
    }
}
