package dev.millrace.cli.deploy;

import dev.millrace.connect.deploy.ApplyReport;
import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.operations.schemas.SchemaDifference;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats the changes of a rollout as a diff. */
public final class ChangeText {
    private ChangeText() {}

    public static List<String> of(ApplyReport report, boolean dryRun, boolean recomputes) {
        List<String> lines = new ArrayList<>();
        report.repairs().forEach((repair, outcome) -> lines.add(repair + outcome(outcome, dryRun)));
        report.topics().forEach((name, outcome) -> lines.add("create topic " + name + outcome(outcome, dryRun)));
        for (Change change : report.changes()) {
            if (change.action() != Change.Action.NONE) {
                boolean idle = change.action() == Change.Action.CREATE && change.state() != TargetState.RUNNING;
                lines.add(word(change.action())
                        + (change.job() ? " job " : " connector ")
                        + change.connector()
                        + (idle ? " as " + change.state() : "")
                        + outcome(change.outcome(), dryRun));
                if (dryRun || (change.action() == Change.Action.UPDATE && change.outcome() == Change.Outcome.APPLIED)) {
                    lines.addAll(settings(change.settings()));
                }
                lines.addAll(JobChangeText.state(change, recomputes));
            }
        }
        if (!report.differs() && !report.failed()) {
            lines.add("no changes");
        }
        return lines;
    }

    public static List<String> settings(List<Change.Setting> settings) {
        List<String> lines = new ArrayList<>();
        for (Change.Setting setting : settings) {
            Optional<List<String>> ofJob = JobChangeText.setting(setting, settings);
            if (ofJob.isPresent()) {
                lines.addAll(ofJob.get());
            } else if (Objects.equals(setting.before(), setting.after())) {
                lines.add("  ~ " + setting.name() + ": the secret changes");
            } else if (setting.before() != null && setting.after() != null && hasLines(setting.before())) {
                lines.add("  ~ " + setting.name() + ":");
                lines.addAll(changedLines(
                        setting.before().lines().toList(),
                        setting.after().lines().toList()));
            } else {
                lines.addAll(setting("  - ", setting.name(), setting.before()));
                lines.addAll(setting("  + ", setting.name(), setting.after()));
            }
        }
        return lines;
    }

    /** Returns the lines that differ, with an equal one on each side, and dots for the equal lines between. */
    private static List<String> changedLines(List<String> before, List<String> after) {
        List<SchemaDifference.Line> all = SchemaDifference.lines(before, after);
        List<String> lines = new ArrayList<>();
        int lastShown = 0;
        for (int i = 0; i < all.size(); i++) {
            List<SchemaDifference.Line> near = all.subList(Math.max(0, i - 1), Math.min(all.size(), i + 2));
            if (near.stream().anyMatch(line -> line.mark() != ' ')) {
                if (!lines.isEmpty() && lastShown < i - 1) {
                    lines.add("        ...");
                }
                lines.add("  " + all.get(i).mark() + "     " + all.get(i).text());
                lastShown = i;
            }
        }
        return lines;
    }

    private static boolean hasLines(String value) {
        return value.strip().contains("\n");
    }

    /** Formats a setting. A value with several lines is indented, and one with blanks at an end is quoted. */
    public static List<String> setting(String prefix, String name, @Nullable String value) {
        if (value == null) {
            return List.of();
        }
        if (hasLines(value)) {
            return Stream.concat(Stream.of(prefix + name + ":"), value.lines().map(line -> prefix + "    " + line))
                    .toList();
        }
        return List.of(
                prefix + name + ": " + (value.isEmpty() || !value.equals(value.strip()) ? "\"" + value + "\"" : value));
    }

    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String outcome(Change.Outcome outcome, boolean dryRun) {
        return switch (outcome) {
            case NOT_APPLIED -> dryRun ? "" : ": not done";
            case APPLIED -> ": done";
            case UNDONE -> ": undone";
            case UNKNOWN -> ": outcome unknown, check it with millrace diff";
        };
    }
}
