package dev.millrace.schemas.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.keyword.AbstractKeyword;
import com.networknt.schema.keyword.AbstractKeywordValidator;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import dev.millrace.rows.schema.InvalidSchemaException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A keyword that counts the references which the check of one record follows. Without a limit, forty definitions that each name the next
 * one twice would take a trillion steps.
 */
final class StepLimit extends AbstractKeyword {
    static final String KEYWORD = "millrace.step";

    private static final int STEPS_MIN = 10_000;
    private static final int STEPS_PER_CHAR = 10;

    StepLimit() {
        super(KEYWORD);
    }

    /** Sets the limit for a record of this length. */
    static void begin(ExecutionContext execution, int chars) {
        execution.getCollectorContext().put(KEYWORD, new AtomicLong(STEPS_MIN + (long) STEPS_PER_CHAR * chars));
    }

    @Override
    public KeywordValidator newValidator(
            SchemaLocation location, JsonNode value, Schema parent, SchemaContext context) {
        return new AbstractKeywordValidator(this, value, location) {
            @Override
            public void validate(ExecutionContext execution, JsonNode node, JsonNode root, NodePath place) {
                if (execution.getCollectorContext().<AtomicLong>get(KEYWORD).decrementAndGet() < 0) {
                    throw new InvalidSchemaException(
                            "The schema takes too many steps to check a record: combine fewer references");
                }
            }
        };
    }
}
