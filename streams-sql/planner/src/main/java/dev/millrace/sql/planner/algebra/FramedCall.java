package dev.millrace.sql.planner.algebra;

import dev.millrace.sql.plan.Expression;
import dev.millrace.sql.plan.Frame;
import dev.millrace.sql.plan.Over;
import dev.millrace.sql.plan.Rank;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A call of one of the engine's functions with OVER. See {@link Over.Call}. */
public record FramedCall(
        Over.Kind kind,
        @Nullable Expression argument,
        long nth,
        Frame frame,
        @Nullable Expression startValue,
        @Nullable Expression endValue) {

    public static FramedCall counting(Over.Kind kind, Frame frame) {
        return new FramedCall(kind, null, 0, frame, null, null);
    }

    public static FramedCall of(Rank.Kind ranking) {
        return switch (ranking) {
            case ROW_NUMBER -> counting(Over.Kind.COUNT, Frame.ofRows(null, 0L));
            case RANK -> counting(Over.Kind.RANK, new Frame(Frame.Unit.GROUPS, null, -1L, Frame.Exclusion.NO_OTHERS));
            case DENSE_RANK -> counting(Over.Kind.DENSE_RANK, Frame.ofRows(null, 0L));
        };
    }

    /** Returns another function of the same frame. */
    public FramedCall with(Over.Kind otherKind, @Nullable Expression otherArgument, long otherNth) {
        return new FramedCall(otherKind, otherArgument, otherNth, frame, startValue, endValue);
    }

    Stream<Expression> inputs() {
        return Stream.of(argument, startValue, endValue).filter(Objects::nonNull);
    }
}
