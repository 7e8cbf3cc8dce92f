package dev.millrace.connect.worker.code;

import dev.millrace.rows.MessageDigests;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names code by its contents: SHA-256 in lower-case hexadecimal. Stateless. */
public final class Digests {

    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
    private static final int ABBREVIATION_CHARS = 12;

    private Digests() {}

    public static String of(Path file) throws IOException {
        MessageDigest digest = MessageDigests.sha256();
        try (var out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            Files.copy(file, out);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    public static String of(String text) {
        return HexFormat.of().formatHex(MessageDigests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the digest of several texts, with their order and their boundaries. */
    public static String of(List<String> texts) {
        MessageDigest digest = MessageDigests.sha256();
        texts.forEach(text -> digest.update((text.length() + ":" + text).getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Returns the beginning of a digest, for messages. */
    public static String abbreviate(String digest) {
        return digest.substring(0, Math.min(digest.length(), ABBREVIATION_CHARS));
    }

    /** Returns the digests that occur in a text. */
    static Stream<String> in(String text) {
        return DIGEST.matcher(text).results().map(MatchResult::group);
    }

    /** @throws CodeException when the text is no digest */
    static void requireValid(String text) {
        if (!DIGEST.matcher(text).matches()) {
            throw new CodeException(
                    400, "'" + abbreviate(text) + "' is no SHA-256 digest: write 64 hexadecimal digits in lower case");
        }
    }
}
