package dev.millrace.rows.contract.problem;

import java.util.List;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigValue;

/** The result of a connector's validation that has found a problem. One of its values has the same as a message, for Kafka Connect. */
public final class RefusedConfig extends Config {
    private final Problem problem;

    public RefusedConfig(List<ConfigValue> values, Problem problem) {
        super(values);
        this.problem = problem;
    }

    public Problem problem() {
        return problem;
    }
}
