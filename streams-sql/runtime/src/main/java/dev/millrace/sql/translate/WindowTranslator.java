package dev.millrace.sql.translate;

import dev.millrace.sql.plan.Node;
import dev.millrace.sql.plan.Session;
import dev.millrace.sql.plan.Window;
import dev.millrace.streams.plan.RelationStep;
import dev.millrace.streams.plan.relation.RowTimes;
import dev.millrace.streams.plan.relation.Rows;
import dev.millrace.streams.record.UnfitValueException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Translates the nodes that add the bounds of windows. */
final class WindowTranslator {

    private WindowTranslator() {}

    static Placed translate(Window window, Translation translation) {
        return RowTranslator.compute(window, true, translation, (row, results) -> {
            Object time = requireTime(row, window, window.time());
            long timeMs = RowTimes.toMillis(time);
            long lastMs = timeMs - Math.floorMod(timeMs - window.offsetMs(), window.slideMs());
            for (long startMs = lastMs; startMs + window.sizeMs() > timeMs; startMs -= window.slideMs()) {
                Object start = RowTimes.like(time, Instant.ofEpochMilli(startMs));
                Object end = RowTimes.like(time, Instant.ofEpochMilli(startMs + window.sizeMs()));
                results.accept(Rows.concat(row, new Object[] {start, end}));
            }
        });
    }

    static Placed translate(Session session, Translation translation) {
        Placed timed = RowTranslator.compute(session, true, translation, (row, results) -> {
            requireTime(row, session, session.time());
            results.accept(row);
        });
        var step = new RelationStep.Sessions(
                translation.state("sessions", session),
                Translation.array(session.groups()),
                session.time(),
                session.gapMs());
        return translation.placeBy(timed, session.groups()).then("sessions", step);
    }

    private static Object requireTime(@Nullable Object[] row, Node node, int column) {
        Object time = row[column];
        if (time == null || !RowTimes.isFinite(time)) {
            throw new UnfitValueException(
                    node.columns().get(column).name() + " is null or infinite, so the row is in no window");
        }
        return time;
    }
}
