package dev.grapevine.cli.console;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Text on the command line, refused if the terminal or a script has sent it in another encoding: nobody could read the stored text. */
public class ArgumentText implements ITypeConverter<String> {
    /** The character that Java puts in place of bytes that it cannot decode. */
    private static final char UNREADABLE = '\ufffd';

    @Override
    public String convert(String typed) {
        if (typed.indexOf(UNREADABLE) >= 0) {
            throw new TypeConversionException(
                    "'" + typed + "' is not valid UTF-8; set the terminal's encoding to UTF-8");
        }
        return typed;
    }
}
