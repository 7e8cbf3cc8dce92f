package dev.millrace.pipeline.plan.shortform;

import dev.millrace.rows.contract.end.Peers;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Finds the traits of the parts on the other side of an entry's topics. */
final class PeerTraits {

    private PeerTraits() {}

    /** Returns the writers of a sink. A topic that several sources write has the traits of them all. */
    static Peers writers(Draft sink, List<Draft> sources) {
        Set<Trait> all = EnumSet.allOf(Trait.class);
        for (Topics topics : sink.topics()) {
            all.retainAll(ofAny(using(List.of(topics), sources)));
        }
        List<Draft> writers = using(sink.topics(), sources);
        return new Peers(List.copyOf(writers), all, ofAny(writers));
    }

    /**
     * Returns the readers of a source, with sets to which the caller may add.
     *
     * @param isShared whether a job, a plain connector or another program may read its topics
     */
    static Peers readers(Draft source, List<Draft> sinks, boolean isShared) {
        List<Draft> readers = using(source.topics(), sinks);
        Set<Trait> all = ofAny(isShared ? List.of() : readers);
        readers.forEach(sink -> all.retainAll(sink.declared()));
        return new Peers(List.copyOf(readers), all, ofAny(readers));
    }

    private static List<Draft> using(List<Topics> topics, List<Draft> parts) {
        return parts.stream()
                .filter(part -> topics.stream().anyMatch(part::uses))
                .toList();
    }

    private static Set<Trait> ofAny(List<Draft> parts) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        parts.forEach(part -> traits.addAll(part.declared()));
        return traits;
    }
}
