package dev.millrace.cli.client;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.worker.answer.StatusDetails;
import dev.millrace.operations.connectors.Traces;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The answer of {@code GET /connectors/{name}/status}. States are text, since a worker may have more than this client knows. */
public record Status(String name, String type, Part connector, List<Part> tasks) {
    private static final String JOB = "job";

    /**
     * A task, or without an id the connector itself.
     *
     * @param problem that of its trouble, from the details of the status
     */
    public record Part(
            @Nullable Integer id,
            String state,
            @JsonProperty("worker_id") String workerId,
            @Nullable String trace,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Problem problem) {
        /** Returns the whole trace, or only its {@link #error}. */
        public List<String> errorLines(boolean whole) {
            return whole && trace != null ? trace.replace("\t", "    ").lines().toList() : List.of(error());
        }

        /** Returns its failure in one line. */
        public String error() {
            return Traces.cause(Objects.requireNonNullElse(trace, ""), problem);
        }
    }

    Status asJob() {
        return new Status(name, JOB, connector, tasks);
    }

    public Status withTraces(UnaryOperator<String> change) {
        return map(part -> part.trace() == null
                ? part
                : new Part(part.id(), part.state(), part.workerId(), change.apply(part.trace()), null));
    }

    public Status withProblems(StatusDetails details) {
        return map(
                part -> new Part(part.id(), part.state(), part.workerId(), part.trace(), details.problemOf(part.id())));
    }

    private Status map(UnaryOperator<Part> change) {
        return new Status(
                name, type, change.apply(connector), tasks.stream().map(change).toList());
    }

    @JsonIgnore
    public boolean isJob() {
        return type.equals(JOB);
    }

    /** Returns the word for one of the tasks. */
    public String taskNoun() {
        return isJob() ? "instance" : "task";
    }

    public String label(Part part) {
        if (part.id() == null) {
            return isJob() ? JOB : "connector";
        }
        return taskNoun() + " " + part.id();
    }

    public List<Part> parts() {
        return Stream.concat(Stream.of(connector), tasks.stream()).toList();
    }

    /** Returns the failed parts, without a connector whose trace only repeats that of a task. */
    public List<Part> failures() {
        boolean repeats = tasks.stream().anyMatch(task -> Traces.repeats(connector.trace(), task.trace()));
        return (repeats ? tasks : parts())
                .stream().filter(part -> part.state().equals("FAILED")).toList();
    }

    public boolean reached(TargetState target) {
        return parts().stream().allMatch(part -> part.state().equals(target.name()));
    }

    /** Returns the number of tasks in each state, such as {@code 1 FAILED, 2 RUNNING}. */
    public String taskStates() {
        Map<String, Long> counts =
                tasks.stream().collect(Collectors.groupingBy(Part::state, TreeMap::new, Collectors.counting()));
        return counts.isEmpty()
                ? "none"
                : counts.entrySet().stream()
                        .map(count -> count.getValue() + " " + count.getKey())
                        .collect(Collectors.joining(", "));
    }
}
