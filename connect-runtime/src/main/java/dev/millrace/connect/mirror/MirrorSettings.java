package dev.millrace.connect.mirror;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.MirrorSchedule;
import dev.millrace.rows.contract.TableSourceTask;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.problem.Code;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceTask;

/** The settings of a source whose topics the worker keeps equal to its tables. */
public final class MirrorSettings {

    private MirrorSettings() {}

    /** Adds the settings to a definition, and returns it. */
    public static ConfigDef define(ConfigDef definition) {
        return definition
                .define(
                        Mirror.ENABLE,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        ConfigDef.Importance.MEDIUM,
                        "Whether the worker compares a source's tables with its topics, and sends new, changed and deleted rows.")
                .define(
                        Mirror.INTERVAL_MS,
                        ConfigDef.Type.LONG,
                        MirrorSchedule.USUAL_PAUSE_MS,
                        ConfigDef.Range.atLeast(MirrorSchedule.ONCE),
                        ConfigDef.Importance.MEDIUM,
                        "The pause between two comparisons, or -1 for one at each start. Unless it is set, it is at least ten times the last one's duration.")
                .define(
                        Mirror.USES_LOG,
                        ConfigDef.Type.BOOLEAN,
                        true,
                        ConfigDef.Importance.LOW,
                        "Whether a mirror that follows reads its database's log, where it can.")
                .define(
                        Mirror.HISTORY,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        ConfigDef.Importance.LOW,
                        "Whether a mirror sends each version of a row with its time, for a sink with history.enable. A pipeline sets it.");
    }

    /** @throws ConnectException when one task would not see all rows, or its offsets could tell of other records than its topics have */
    public static void requireFitting(Map<String, String> config, boolean commitsEachPoll) {
        if (!config.getOrDefault("tasks.max", "1").strip().equals("1")) {
            throw Code.INVALID_SETTING.error("A mirror has one task: set {tasks.max=1}");
        }
        if (!commitsEachPoll) {
            throw new ConnectException(
                    "A mirror needs transactions: set exactly.once.source.support=enabled on the workers, and remove transaction.boundary");
        }
    }

    /** Refuses the plugin of an earlier release, whose task would follow its log while the worker waits for the end of its rows. */
    public static void requireContract(SourceEnd end, SourceTask task, String location) {
        if (end.takes("mirror") && !(task instanceof TableSourceTask)) {
            throw Code.OTHER.error("The plugin in {} is too old for a mirror: remove it", location);
        }
    }
}
