package dev.grapevine.cli.user;

import com.sun.jna.Function;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import java.io.IOException;

/** Calls the functions of the C library that Java does not offer. */
final class CLibrary {
    private static final NativeLibrary LIBRARY = NativeLibrary.getInstance(Platform.C_LIBRARY_NAME);

    private CLibrary() {}

    static Function function(String name) {
        return LIBRARY.getFunction(name);
    }

    /** Calls a function that reports a failure with -1 and {@code errno}, and returns its result. */
    static int call(String name, Object... arguments) throws IOException {
        int result = function(name).invokeInt(arguments);
        if (result < 0) {
            Object[] errno = {Native.getLastError()};
            throw new IOException(name + " failed: " + function("strerror").invokeString(errno, false));
        }
        return result;
    }
}
