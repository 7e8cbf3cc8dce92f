package dev.millrace.sql.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The stored form of a plan. A release refuses a plan with a part that it does not know. */
public final class PlanJson {

    private static final ObjectMapper JSON =
            new ObjectMapper().setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL);

    private PlanJson() {}

    /** Returns whether a text begins as a stored plan does. */
    public static boolean isPlan(String text) {
        return text.startsWith("{\"views\"") || LongSettings.isPacked(text);
    }

    public static String write(QueryPlan plan) {
        try {
            String json = JSON.writeValueAsString(plan);
            if (json.getBytes(StandardCharsets.UTF_8).length > LongSettings.BYTES_MAX) {
                throw new SqlException("the plan has more than " + (LongSettings.BYTES_MAX >> 20)
                        + " MB: split the views into several jobs");
            }
            return LongSettings.pack(json);
        } catch (IOException e) {
            throw new SqlException("the query has too many levels: split it into several jobs", 0, e);
        }
    }

    public static QueryPlan read(String json) {
        try {
            return JSON.readValue(LongSettings.unpack(json), QueryPlan.class);
        } catch (IOException | IllegalArgumentException e) {
            throw new SqlException(
                    "the stored plan is damaged or from a later release: upgrade the worker, or apply with --recompute",
                    0,
                    e);
        }
    }
}
