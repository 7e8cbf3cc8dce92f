package dev.millrace.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.conformance.RestScript.Difference;
import dev.millrace.conformance.RestScript.Step;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Sends the same calls to Kafka Connect's worker and to Millrace. Each difference needs a reason in the manual. */
class RestSuite {

    private final List<String> unexplained = new ArrayList<>();
    private final List<String> report = new ArrayList<>();
    private final SortedMap<String, Integer> callsByDifference = new TreeMap<>();
    private int calls;
    private int equal;
    private int equalStatus;

    @Test
    void the_answers_are_equal_or_differ_for_a_documented_reason() throws Exception {
        var script = new RestScript(Folders.SOURCES.resolve("rest-calls.txt"));
        String settings = """
                plugin.path=%s
                exactly.once.source.support=enabled
                offset.flush.interval.ms=500
                config.providers=env
                config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
                """.formatted(Artifacts.pluginPath(":connect-file:"));
        try (Server broker = Server.millrace("rest-broker", "");
                Server kafka = Server.kafkaWorker("rest-kafka", broker, settings);
                Server millrace = Server.millrace(
                        "rest-millrace", (settings + "auto.restart.max.attempts=0").replaceAll("(?m)^", "connect."))) {
            Files.writeString(kafka.file("in.txt"), "a\nb\nc\n");
            Files.writeString(millrace.file("in.txt"), "a\nb\nc\n");
            for (Step step : script.steps()) {
                List<Rest> both = List.of(kafka.rest(), millrace.rest());
                switch (step.verb()) {
                    case "states" ->
                        both.forEach(worker ->
                                worker.awaitStates(step.target(), step.rest().split(" ")));
                    case "until" ->
                        both.forEach(worker -> Wait.until(() -> assertThat(worker.send("GET", step.target(), "")
                                        .join()
                                        .body())
                                .as("line %d at %s", step.line(), worker)
                                .contains(step.rest())));
                    default -> compare(step, script.everywhere(), ask(kafka.rest(), step), ask(millrace.rest(), step));
                }
            }
        } finally {
            Files.write(Folders.OUT.resolve("rest-differences.txt"), report);
        }
        System.out.printf(
                "%d calls: %d equal, %d with equal status. Calls by difference: %s%n",
                calls, equal, equalStatus, callsByDifference);
        assertThat(unexplained).isEmpty();
        assertThat(Files.readString(Folders.ROOT.resolve("docs/connect/rest.md")))
                .contains(callsByDifference.keySet().stream()
                        .map(name -> "| `" + name + "` |")
                        .toList());
    }

    private static SortedMap<String, String> ask(Rest worker, Step step) {
        HttpResponse<String> response = worker.send(
                        step.verb(), step.target(), step.rest(), step.headers().toArray(String[]::new))
                .join();
        return RestAnswer.facts(worker, response);
    }

    private void compare(
            Step step, List<Difference> everywhere, Map<String, String> kafka, Map<String, String> millrace) {
        SortedSet<String> paths = new TreeSet<>(kafka.keySet());
        paths.addAll(millrace.keySet());
        paths.removeIf(path -> Objects.equals(kafka.get(path), millrace.get(path)));
        if (paths.contains("status")) {
            paths.retainAll(Set.of("status")); // The bodies of different outcomes are not comparable.
        }
        Set<String> seen = new HashSet<>();
        for (String path : paths) {
            String fact = path + "=" + millrace.get(path);
            Optional<String> reason = Stream.concat(step.differences().stream(), everywhere.stream())
                    .filter(difference -> difference.facts().matcher(fact).matches())
                    .map(Difference::name)
                    .findFirst()
                    .or(() -> Optional.of("wording")
                            .filter(any -> isMessage(path) && kafka.containsKey(path) && millrace.containsKey(path)));
            String line = String.join(
                    "\t",
                    "line " + step.line(),
                    reason.orElse("UNEXPLAINED"),
                    path,
                    "Kafka: " + show(kafka, path),
                    "Millrace: " + show(millrace, path));
            report.add(line);
            reason.ifPresentOrElse(seen::add, () -> unexplained.add(line));
        }
        step.differences().stream()
                .filter(difference -> !seen.contains(difference.name()))
                .forEach(gone -> unexplained.add("line " + step.line() + " has no difference " + gone.name()));
        seen.forEach(name -> callsByDifference.merge(name, 1, Integer::sum));
        calls++;
        equal += paths.isEmpty() ? 1 : 0;
        equalStatus += paths.contains("status") ? 0 : 1;
    }

    private static String show(Map<String, String> facts, String path) {
        return facts.get(path) + (path.equals("status") ? " " + facts.getOrDefault("body/message", "") : "");
    }

    private static boolean isMessage(String path) {
        return path.matches("body/message|.*/errors/\\d+");
    }
}
