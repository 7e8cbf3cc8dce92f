package dev.millrace.pipeline.graph;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.rows.contract.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * All connectors and jobs of a pipeline, wherever they run.
 *
 * @param ownWords rewords the terms of the file, for a user who has not written it
 */
public record Graph(String name, List<Part> parts, Pipeline.Errors errors, Ends ends, UnaryOperator<Problem> ownWords) {
    public Graph(String name, List<Part> parts, Pipeline.Errors errors) {
        this(name, parts, errors, Ends.NONE, UnaryOperator.identity());
    }

    /** Returns the graph that words problems for a user. */
    public Graph withWords(Ends declared, UnaryOperator<Problem> words) {
        return new Graph(name, parts, errors, declared, words);
    }

    public List<Part> of(Account.Kind kind) {
        return parts.stream().filter(part -> part.kind() == kind).toList();
    }

    /** Returns the jobs and the sinks. */
    public List<Subscriber> subscribers() {
        return parts.stream().map(Part::input).filter(Objects::nonNull).toList();
    }

    /** Returns the name on the workers of a job or sink. */
    public String connector(Subscriber subscriber) {
        return parts.stream()
                .filter(part -> subscriber.equals(part.input()))
                .findFirst()
                .orElseThrow()
                .connector();
    }

    /** Returns the name in the file of a connector. The worker may also have connectors of others. */
    public String name(String connector) {
        return part(connector).map(Part::name).orElse(connector);
    }

    /** Returns the words of the file for a connector's messages. */
    public ShortFormWords words(String connector) {
        Optional<Part> part = part(connector);
        Map<String, String> keys =
                ends.of(part.map(Part::config).orElse(Map.of())).keys();
        return new ShortFormWords(connector, part.map(Part::origin).orElse(null), keys, Map.of());
    }

    /** Returns a connector's problem as the user is to read it. */
    public Problem worded(String connector, Problem problem) {
        return ownWords.apply(words(connector).apply(problem));
    }

    public Optional<Part> part(String connector) {
        return parts.stream().filter(part -> part.connector().equals(connector)).findFirst();
    }
}
