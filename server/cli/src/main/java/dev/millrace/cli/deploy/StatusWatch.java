package dev.millrace.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.Status;
import dev.millrace.cli.progress.NoteText;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.rows.contract.problem.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Time;

/** Waits until connectors have reached their target states or have failed. */
public record StatusWatch(RestClient client, Duration timeout, Duration settle, Consumer<String> progress) {
    private static final long POLL_MS = 100;
    private static final long PROGRESS_INTERVAL_MS = 3_000;

    /** The last status of a connector, and whether it has reached its target state. */
    public record Observed(Status status, TargetState target, boolean reached) {
        public Stream<Problem> problems() {
            return status.failures().stream().flatMap(part -> Stream.ofNullable(part.problem()));
        }

        public List<String> lines() {
            List<String> lines = new ArrayList<>();
            lines.add(status.name() + ": " + status.connector().state() + ", " + status.taskNoun() + "s: "
                    + status.taskStates()
                    + (reached || !status.failures().isEmpty()
                            ? ""
                            : "; not confirmed as " + target + " in time: see millrace describe, or raise --wait"));
            status.failures().forEach(part -> lines.add("    " + status.label(part) + ": " + part.error()));
            return lines;
        }
    }

    /** Returns the outcomes by name; none if the timeout is zero. */
    public List<Observed> await(Map<String, TargetState> targets) throws InterruptedException {
        if (timeout.isZero()) {
            return List.of();
        }
        var connectors = new Connectors(client);
        var masking = new Masking(client);
        Map<String, Settling> waiting = new TreeMap<>();
        targets.forEach((name, target) -> waiting.put(name, new Settling(target, settle.toMillis())));
        Map<String, Observed> outcomes = new TreeMap<>();
        long deadlineMs = Time.SYSTEM.hiResClockMs() + timeout.plus(settle).toMillis();
        long progressMs = Time.SYSTEM.hiResClockMs() + PROGRESS_INTERVAL_MS;
        while (true) {
            for (String name : List.copyOf(waiting.keySet())) {
                // In this order, the status is at least as new as the flag.
                Boolean current = connectors
                        .details(name)
                        .map(details -> details.get("current"))
                        .map(JsonNode::asBoolean)
                        .orElse(null);
                Status status = masking.status(name);
                TargetState target = Objects.requireNonNull(targets.get(name));
                boolean over =
                        Objects.requireNonNull(waiting.get(name)).isOver(status, current, Time.SYSTEM.hiResClockMs());
                outcomes.put(name, new Observed(status, target, over && status.reached(target)));
                if (over) {
                    waiting.remove(name);
                }
            }
            if (waiting.isEmpty() || Time.SYSTEM.hiResClockMs() >= deadlineMs) {
                return outcomes.values().stream().map(this::worded).toList();
            }
            if (Time.SYSTEM.hiResClockMs() >= progressMs) {
                progress.accept("waiting for " + String.join(", ", waiting.keySet()));
                progressMs = Time.SYSTEM.hiResClockMs() + PROGRESS_INTERVAL_MS;
            }
            Thread.sleep(POLL_MS);
        }
    }

    /** Returns the notes that a connector has made so far. */
    public List<String> notes(String connector) {
        return NoteText.paragraph(
                connector,
                new Connectors(client)
                        .details(connector).stream()
                                .flatMap(answer -> RestClient.as(answer, StatusDetails.class)
                                        .presentProblems()));
    }

    private Observed worded(Observed outcome) {
        Status status = outcome.status();
        if (status.failures().isEmpty() || !client.isMillrace()) {
            return outcome;
        }
        var worded = WordedStatus.of(client, status, new Connectors(client).summary(status.name()));
        return new Observed(worded.status(), outcome.target(), outcome.reached());
    }
}
