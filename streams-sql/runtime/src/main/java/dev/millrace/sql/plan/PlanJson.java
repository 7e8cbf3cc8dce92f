package dev.millrace.sql.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/** The stored form of a plan. A release refuses a plan with a part that it does not know. */
public final class PlanJson {

    private static final ObjectMapper JSON =
            new ObjectMapper().setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL);

    /** A longer plan is compressed, since the config of its job has to fit into a record of 1 MB. */
    private static final int PLAIN_CHARACTERS_MAX = 300_000;

    private static final int BYTES_MAX = 16 << 20;
    private static final String COMPRESSED = "deflated-plan:";

    private PlanJson() {}

    /** Returns whether a text begins as a stored plan does. */
    public static boolean isPlan(String text) {
        return text.startsWith("{\"views\"") || text.startsWith(COMPRESSED);
    }

    public static String write(QueryPlan plan) {
        try {
            String json = JSON.writeValueAsString(plan);
            return json.length() <= PLAIN_CHARACTERS_MAX ? json : compress(json.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new SqlException("the query has too many levels: split it into several jobs", 0, e);
        }
    }

    public static QueryPlan read(String json) {
        try {
            return JSON.readValue(json.startsWith(COMPRESSED) ? decompress(json) : json, QueryPlan.class);
        } catch (IOException | IllegalArgumentException e) {
            throw new SqlException(
                    "the stored plan is damaged or from a later release: upgrade the worker, or apply with --recompute",
                    0,
                    e);
        }
    }

    private static String compress(byte[] json) throws IOException {
        if (json.length > BYTES_MAX) {
            throw new SqlException(
                    "the plan has more than " + (BYTES_MAX >> 20) + " MB: split the views into several jobs");
        }
        try (var deflated = new DeflaterInputStream(new ByteArrayInputStream(json))) {
            return COMPRESSED + Base64.getEncoder().encodeToString(deflated.readAllBytes());
        }
    }

    private static String decompress(String stored) throws IOException {
        byte[] deflated = Base64.getDecoder().decode(stored.substring(COMPRESSED.length()));
        try (var json = new InflaterInputStream(new ByteArrayInputStream(deflated))) {
            return new String(json.readNBytes(BYTES_MAX), StandardCharsets.UTF_8);
        }
    }
}
