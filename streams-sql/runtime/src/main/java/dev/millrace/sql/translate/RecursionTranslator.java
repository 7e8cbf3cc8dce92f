package dev.millrace.sql.translate;

import dev.millrace.sql.plan.Recursion;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.stage.Relation;
import java.util.List;

/** Translates the head and the tail of the loop of WITH RECURSIVE. */
final class RecursionTranslator {
    private RecursionTranslator() {}

    static Placed translate(Recursion.Levels levels, Translation translation) {
        return translation
                .placeBy(translation.rowsOf(levels.input()), List.of())
                .then(
                        NodeText.name(levels),
                        new RelationStep.Recursion(translation.state("recursion"), levels.distinct()));
    }

    static Placed translate(Recursion recursion, Translation translation) {
        Placed levels = translation.rowsOf(recursion.levels());
        Relation.of(
                NodeText.name(recursion),
                new RelationStep.Feedback(),
                List.of(translation.rowsOf(recursion.next()).rows(), levels.rows()));
        return levels;
    }
}
