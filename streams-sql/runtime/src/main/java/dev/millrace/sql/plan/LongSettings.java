package dev.millrace.sql.plan;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/** Compresses the long settings that follow from a plan, since the config of its job has to fit into a record of 1 MB. */
public final class LongSettings {
    static final int BYTES_MAX = 16 << 20;

    private static final int PLAIN_CHARACTERS_MAX = 300_000;
    private static final int PLAIN_SQL_CHARACTERS_MAX = 500_000;
    private static final String COMPRESSED = "deflated-plan:";

    private LongSettings() {}

    public static boolean isPacked(String stored) {
        return stored.startsWith(COMPRESSED);
    }

    /** Users read their SQL in diffs and in the console, so it stays plain for longer. */
    public static String packSql(String sql) {
        return sql.length() <= PLAIN_SQL_CHARACTERS_MAX ? sql : pack(sql);
    }

    public static String pack(String json) {
        if (json.length() <= PLAIN_CHARACTERS_MAX) {
            return json;
        }
        try (var deflated = new DeflaterInputStream(new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)))) {
            return COMPRESSED + Base64.getEncoder().encodeToString(deflated.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws IllegalArgumentException if it is damaged */
    public static String unpack(String stored) {
        if (!isPacked(stored)) {
            return stored;
        }
        byte[] deflated = Base64.getDecoder().decode(stored.substring(COMPRESSED.length()));
        try (var json = new InflaterInputStream(new ByteArrayInputStream(deflated))) {
            return new String(json.readNBytes(BYTES_MAX), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalArgumentException("a compressed setting is damaged: apply the pipeline again", e);
        }
    }
}
