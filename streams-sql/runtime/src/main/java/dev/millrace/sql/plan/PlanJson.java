package dev.millrace.sql.plan;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The stored form of a plan. A release refuses a plan with a part that it does not know. */
public final class PlanJson {

    private static final ObjectMapper JSON =
            new ObjectMapper().setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL);

    /** Writes a node once, with a number that stands for it afterwards. Earlier releases wrote each use of a node in full, and no numbers. */
    private static final ObjectMapper NUMBERED = JSON.copy().addMixIn(Node.class, Numbered.class);

    private static final Pattern FIRST_NUMBER = Pattern.compile("\"root\":\\{\"is\":\"\\w+\",\"node\":1,");

    @JsonIdentityInfo(generator = ObjectIdGenerators.IntSequenceGenerator.class, property = "node")
    private interface Numbered {}

    private PlanJson() {}

    /** Returns whether a text begins as a stored plan does. */
    public static boolean isPlan(String text) {
        return text.startsWith("{\"views\"") || LongSettings.isPacked(text);
    }

    public static String write(QueryPlan plan) {
        try {
            String json = NUMBERED.writeValueAsString(plan);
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
            String plain = LongSettings.unpack(json);
            QueryPlan plan = (FIRST_NUMBER.matcher(plain).find() ? NUMBERED : JSON).readValue(plain, QueryPlan.class);
            if (plan.revision() > QueryPlan.REVISION) {
                throw new IOException("Unknown revision " + plan.revision());
            }
            return plan;
        } catch (IOException | IllegalArgumentException e) {
            throw new SqlException(
                    "the stored plan is damaged or from a later release: upgrade the worker, or apply with --recompute",
                    0,
                    e);
        }
    }
}
