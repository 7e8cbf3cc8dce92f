package dev.millrace.sql.translate;

import dev.millrace.sql.plan.Frame;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.Rank;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.OverCall;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Translates functions with OVER. */
record OverTranslator(Over over) {

    Placed translate(Translation translation) {
        var step = new RelationStep.Over(
                translation.state("over").holdingLoad(translation.mayHoldLoad(over)),
                Translation.array(over.groups()),
                row -> GroupTranslator.sortKey(row, over.order()),
                over.calls().stream().map(this::call).toList());
        return translation
                .placeBy(translation.rowsOf(over.input()), over.groups())
                .then(NodeText.name(over), step);
    }

    private OverCall call(Over.Call call) {
        Frame frame = call.frame();
        return new OverCall(
                OverCall.Kind.valueOf(call.kind().name()),
                call.argument(),
                call.nth(),
                call.result().type().kind(),
                bound(frame.unit(), frame.start(), call.startValue()),
                bound(frame.unit(), frame.end(), call.endValue()),
                OverCall.Exclusion.valueOf(frame.exclusion().name()));
    }

    private OverCall.@Nullable Bound bound(Frame.Unit unit, @Nullable Long offset, @Nullable Integer value) {
        if (offset == null) {
            return null;
        }
        if (value == null) {
            return unit == Frame.Unit.ROWS ? new OverCall.RowOffset(offset) : new OverCall.GroupOffset(offset);
        }
        Rank.Order by = over.order().get(0);
        List<Rank.Order> byValue = List.of(new Rank.Order(value, by.descending(), by.nullsFirst()));
        return new OverCall.Range(row -> GroupTranslator.sortKey(row, byValue), unit != Frame.Unit.MONTHS);
    }
}
