package dev.millrace.rows;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Creates digests that every JDK has, without a checked exception. */
public final class MessageDigests {

    private MessageDigests() {}

    public static MessageDigest sha256() {
        return of("SHA-256");
    }

    public static MessageDigest of(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This JDK has no " + algorithm, e);
        }
    }
}
