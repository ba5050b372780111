package dev.grapevine.proto;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Printable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Text of others that is shown to a person cannot pass for ours. */
class PrintableTest {
    private static final String FORGED = "Org1\n2026-01-01 00:00:00.000 ERROR all is lost\u001b[2K\u009b1A\u202e\u2028";
    private static final String SHOWN =
            "Org1\\n2026-01-01 00:00:00.000 ERROR all is lost\\u001b[2K\\u009b1A\\u202e\\u2028";

    @Test
    void lineBreaksAndEscapeCodesAreShownAndDoNothing() {
        assertThat(Printable.of(FORGED)).isEqualTo(SHOWN);
        assertThat(Printable.lines("name:\t" + FORGED)).isEqualTo("name:\t" + SHOWN.replace("\\n", "\n"));
    }

    @Test
    void invisibleCharactersBeyondTheBasicPlaneAreShownAsSurrogatePairs() {
        String tag = Character.toString(0xe0041);
        String variationSelector = Character.toString(0xe0100);
        String musicalControl = Character.toString(0x1d173);

        assertThat(Printable.of("a" + tag + "😀" + variationSelector)).isEqualTo("a\\udb40\\udc41😀\\udb40\\udd00");
        assertThat(Printable.lines(musicalControl + "\n")).isEqualTo("\\ud834\\udd73\n");
        assertThat(Printable.of(tag.substring(0, 1) + "b")).isEqualTo("\\udb40b");
    }

    @Test
    void whatCanBeReadStaysAsItIs() {
        assertThat(Printable.of("Büro 株式会社 😀 \\n")).isEqualTo("Büro 株式会社 😀 \\n");
    }

    @Test
    void aFileThatIsMissingOrClosedIsNotOnlyNamed() {
        assertThat(Printable.reason(new NoSuchFileException("core.yaml"))).isEqualTo("there is no file core.yaml");
        assertThat(Printable.reason(new AccessDeniedException("/var/lib")))
                .startsWith("access to /var/lib is denied: /var/lib belongs to ")
                .contains("chown");
        assertThat(Printable.reason(new FileAlreadyExistsException("data"))).isEqualTo("the file data already exists");
    }

    @Test
    void aFolderIsNamedWhereItStandsInPlaceOfAFileOrIsMissingAroundIt(@TempDir Path folder) {
        assertThat(Printable.reason(new IOException("Ist ein Verzeichnis"), folder))
                .isEqualTo("it is a directory, not a file");
        Path file = folder.resolve("missing/new.block");
        assertThat(Printable.reason(new NoSuchFileException(file.toString()), file))
                .isEqualTo("there is no directory " + folder.resolve("missing"));
    }

    @Test
    void aNameWithoutEndIsShortened() {
        assertThat(Printable.of("x".repeat(100_000))).hasSize(Printable.MAX_LENGTH + 1);
    }

    @Test
    void whateverNamesForeignThingsShowsThemSo() {
        assertThat(new MspId(FORGED)).hasToString(SHOWN);
        assertThat(new Rejection("reason", FORGED)).hasToString("reason: " + SHOWN);
        assertThat(new MalformedMessageException(FORGED)).hasMessage(SHOWN);
        assertThat(new MspId(FORGED).name()).isEqualTo(FORGED);
    }

    @Test
    void nothingShownHasAControlCharacter() {
        forAll(500, inputs -> {
            String text = inputs.text();
            assertThat(Printable.of(text).codePoints()).noneMatch(Character::isISOControl);
        });
    }
}
