package dev.millrace.connect.plan;

import static java.util.Objects.requireNonNull;

import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef;

/** Decides when a failed connector or task starts again. The worker's settings are the defaults of each connector's. */
public record RestartPolicy(
        long attemptsMax, long backoffMs, long backoffMsMax, long resetMs, long startTimeoutMs, long stallTimeoutMs) {
    public static final String ATTEMPTS = "auto.restart.max.attempts";
    public static final String START_TIMEOUT = "auto.restart.start.timeout.ms";
    public static final String STALL_TIMEOUT = "auto.restart.stall.timeout.ms";
    private static final String BACKOFF = "auto.restart.backoff.ms";
    private static final String BACKOFF_MAX = "auto.restart.backoff.max.ms";
    private static final String RESET = "auto.restart.reset.ms";

    /** The share by which a delay varies, so that the tasks of a failed database don't all return at once. */
    private static final double JITTER = 0.2;

    /** Adds the settings to a definition, and returns it. */
    public static ConfigDef define(ConfigDef definition) {
        define(
                definition,
                ATTEMPTS,
                20,
                -1,
                "Restarts in a row of a failed connector or task: 0 for none, -1 for no limit.");
        define(
                definition,
                BACKOFF,
                1_000,
                1,
                "Delay of the first restart, in milliseconds. It doubles with each further one.");
        define(definition, BACKOFF_MAX, 120_000, 1, "Longest delay of a restart, in milliseconds.");
        define(
                definition,
                RESET,
                300_000,
                1,
                "Running time after which restarts are counted from zero, in milliseconds.");
        define(
                definition,
                START_TIMEOUT,
                600_000,
                0,
                "Time after which a start counts as failed, in milliseconds; 0 for no limit.");
        define(
                definition,
                STALL_TIMEOUT,
                0,
                0,
                "Time after which a blocked poll, put or commit counts as failed, in milliseconds; 0 for no limit.");
        return definition;
    }

    private static void define(ConfigDef definition, String name, int standard, int min, String documentation) {
        definition.define(
                name,
                ConfigDef.Type.INT,
                standard,
                ConfigDef.Range.atLeast(min),
                ConfigDef.Importance.LOW,
                documentation);
    }

    /** @throws ConfigException for a wrong value */
    public static RestartPolicy of(Map<String, ?> worker, Map<String, String> connector) {
        Map<String, Object> settings = new HashMap<>(worker);
        settings.putAll(connector);
        Map<String, Object> parsed = define(new ConfigDef()).parse(settings);
        Function<String, Integer> value = name -> (Integer) requireNonNull(parsed.get(name));
        return new RestartPolicy(
                value.apply(ATTEMPTS),
                value.apply(BACKOFF),
                value.apply(BACKOFF_MAX),
                value.apply(RESET),
                value.apply(START_TIMEOUT),
                value.apply(STALL_TIMEOUT));
    }

    /** Returns whether a job with this failure waits for a table or column that its source has lost. It does so without a limit. */
    public static boolean awaitsInput(Problem failure) {
        return failure.code() == Code.MISSING_TABLE || failure.code() == Code.TABLE_MISMATCH;
    }

    /** Returns the time until a waiting job looks again. It grows slowly, so that the job goes on soon after a migration is undone. */
    public long waitMs(int attempts) {
        return Math.min(backoffMsMax, backoffMs * (attempts + 1));
    }

    /** Returns the restarts that count against the budget after a run of this length. */
    public int attemptsAfter(int attempts, long ranMs) {
        return ranMs >= resetMs ? 0 : attempts;
    }

    /**
     * Returns the delay of the next restart; empty if the budget is spent.
     *
     * @param random from 0 to 1
     */
    public OptionalLong delayMs(int attempts, double random) {
        if (attemptsMax >= 0 && attempts >= attemptsMax) {
            return OptionalLong.empty();
        }
        double delayMs = Math.min((double) backoffMsMax, Math.scalb((double) backoffMs, attempts));
        return OptionalLong.of(Math.round(delayMs * (1 - JITTER * random)));
    }
}
