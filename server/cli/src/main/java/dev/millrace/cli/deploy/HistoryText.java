package dev.millrace.cli.deploy;

import dev.millrace.connect.deploy.Cause;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.deploy.history.ConnectorHistory;
import dev.millrace.connect.deploy.history.DeploymentHistory;
import dev.millrace.connect.deploy.history.SavedOffsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Formats the history of a connector or a deployment. */
public final class HistoryText {
    private static final String FOUND = "found in the cluster";

    private HistoryText() {}

    public static List<String> of(ConnectorHistory history) {
        List<String> lines = new ArrayList<>();
        for (ConnectorHistory.Entry revision : history.revisions()) {
            lines.add("revision " + revision.number() + ", " + Instant.ofEpochMilli(revision.timeMs()) + ": "
                    + (revision.action() == Change.Action.NONE ? FOUND : ChangeText.word(revision.action()))
                    + (revision.deployment() == null ? "" : ", deployment " + revision.deployment()));
            lines.addAll(ChangeText.settings(revision.settings()));
        }
        for (SavedOffsets saved : history.offsets()) {
            lines.add("offset change " + saved.number() + ", " + Instant.ofEpochMilli(saved.timeMs()) + ", partitions: "
                    + saved.offsets().size());
        }
        return lines.isEmpty() ? List.of("no history") : lines;
    }

    public static List<String> of(DeploymentHistory history) {
        List<String> lines = new ArrayList<>();
        for (DeploymentHistory.Entry rollout : history.rollouts()) {
            lines.add("rollout " + rollout.number() + ", " + Instant.ofEpochMilli(rollout.timeMs()) + ": "
                    + (rollout.cause() == Cause.Kind.FOUND ? FOUND : ChangeText.word(rollout.cause()))
                    + (rollout.restored() == null ? "" : " to rollout " + rollout.restored()));
            for (DeploymentHistory.Part part : rollout.changes()) {
                lines.add("  " + (part.action() == Change.Action.DELETE ? "remove" : ChangeText.word(part.action()))
                        + " " + part.connector());
                if (part.action() != Change.Action.CREATE) {
                    ChangeText.settings(part.settings()).forEach(line -> lines.add("  " + line));
                }
            }
        }
        return lines;
    }
}
