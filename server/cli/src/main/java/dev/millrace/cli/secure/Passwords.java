package dev.millrace.cli.secure;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Generates passwords that need no quoting in any file or URL. */
public final class Passwords {

    private static final int BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Passwords() {}

    public static String generate() {
        byte[] bytes = new byte[BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
