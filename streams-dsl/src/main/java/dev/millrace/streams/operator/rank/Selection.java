package dev.millrace.streams.operator.rank;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Selects the best rows of a scan in bounded memory. */
final class Selection {

    private final Comparator<Candidate> order;
    private final int rowsMax;
    private final PriorityQueue<Candidate> worstFirst;
    private long offered;

    Selection(Comparator<Candidate> order, int rowsMax) {
        this.order = order;
        this.rowsMax = rowsMax;
        this.worstFirst = new PriorityQueue<>(order.reversed());
    }

    void offer(Candidate row) {
        offered++;
        if (worstFirst.size() < rowsMax) {
            worstFirst.add(row);
        } else if (order.compare(row, worstFirst.element()) < 0) {
            worstFirst.remove();
            worstFirst.add(row);
        }
    }

    long offered() {
        return offered;
    }

    /** Returns at most so many rows, the best first. */
    List<Candidate> best(int count) {
        return worstFirst.stream().sorted(order).limit(count).toList();
    }
}
