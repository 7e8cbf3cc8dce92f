package dev.millrace.connector.jdbc.sink.waiting;

import dev.millrace.connector.jdbc.sink.row.Key;
import dev.millrace.connector.jdbc.sink.row.SinkRow;
import dev.millrace.connector.jdbc.sink.row.Target;
import dev.millrace.connector.jdbc.sql.ForeignKey;
import dev.millrace.connector.jdbc.sql.TableColumn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sorts waiting rows topologically: parents come before their children, and the changes of one row keep their order. If rows refer to each other in a cycle,
 * the cycle is broken at a deferrable foreign key. If it has none, it is broken at a nullable foreign key, whose columns are written as null first, and are
 * filled in after all rows are written. If it has neither, its rows keep waiting.
 */
final class WriteOrder {

    /**
     * A row to write.
     *
     * @param nulls the columns that are null at first
     */
    record Write(WaitingRow waiting, List<String> nulls) {}

    private static final class Node {
        final WaitingRow waiting;
        final int position;
        final List<Edge> needs = new ArrayList<>(1);
        final List<Edge> serves = new ArrayList<>(0);
        final List<String> nulls = new ArrayList<>(0);
        boolean isFirstChange = true;

        /** Whether the sort is done with this row: it has either placed the row in the order, or left it out of this attempt. */
        boolean settled;

        Node(WaitingRow waiting, int position) {
            this.waiting = waiting;
            this.position = position;
        }
    }

    /** Orders the child after the parent. {@code key} is their foreign key; null if the child is a later change of the same row. */
    private record Edge(Node child, Node parent, @Nullable ForeignKey key) {}

    private final List<Node> nodes = new ArrayList<>();
    private final Map<ForeignKey, Map<Key, Node>> parents = new HashMap<>();
    private final PriorityQueue<Node> ready = new PriorityQueue<>(Comparator.comparingInt(node -> node.position));
    private final List<Write> writes = new ArrayList<>();

    private WriteOrder() {}

    /**
     * Returns the rows that one transaction can write, in the order for writing them. A row that is left out because of a foreign key is marked as blocked.
     *
     * @param rows the waiting rows, in the order of their arrival
     * @param unmet returns those conditions of a waiting row that the stored rows don't meet, such as a parent that is missing from its table
     */
    static List<Write> of(List<WaitingRow> rows, Function<WaitingRow, List<Link>> unmet) {
        WriteOrder order = new WriteOrder();
        order.connect(rows, unmet);
        order.sort();
        return order.writes;
    }

    private void connect(List<WaitingRow> rows, Function<WaitingRow, List<Link>> unmet) {
        Map<WaitingRow.Identity, Node> lastChanges = new HashMap<>();
        for (WaitingRow row : rows) {
            Node node = new Node(row, nodes.size());
            nodes.add(node);
            Node earlier = row.identity == null ? null : lastChanges.put(row.identity, node);
            if (earlier != null) {
                node.isFirstChange = false;
                connect(new Edge(node, earlier, null));
            }
        }
        List<Node> stuck = new ArrayList<>();
        for (Node node : nodes) {
            if (node.waiting.state == WaitingRow.State.REFUSED) {
                stuck.add(node);
                continue;
            }
            node.waiting.state = WaitingRow.State.QUEUED;
            node.waiting.inCycle = false;
            for (Link link : unmet.apply(node.waiting)) {
                Node parent = link.toChildren() ? null : parents(link.key()).get(link.values());
                if (parent == null) {
                    block(node, link.key());
                    stuck.add(node);
                } else if (parent != node) {
                    connect(new Edge(node, parent, link.key()));
                }
            }
        }
        stuck.forEach(this::leaveOut);
    }

    private static void connect(Edge edge) {
        edge.child().needs.add(edge);
        edge.parent().serves.add(edge);
    }

    /**
     * Indexes the waiting inserts and updates of a foreign key's parent table by their values in the columns that the key refers to. If several rows have the
     * same values, the index holds the first of them.
     */
    private Map<Key, Node> parents(ForeignKey key) {
        return parents.computeIfAbsent(key, absent -> {
            Map<Key, Node> found = new HashMap<>();
            for (Node node : nodes) {
                Key values = node.waiting.table().equals(key.parent()) && !node.waiting.deletes()
                        ? node.waiting.row().valuesOf(key.parentColumns())
                        : null;
                if (values != null) {
                    found.putIfAbsent(values, node);
                }
            }
            return found;
        });
    }

    private static void block(Node node, @Nullable ForeignKey key) {
        if (key != null && node.isFirstChange && node.waiting.state == WaitingRow.State.QUEUED) {
            node.waiting.block(key);
        }
    }

    /** Leaves a row out of the order, with all rows that depend on it. */
    private void leaveOut(Node first) {
        Deque<Node> left = new ArrayDeque<>(List.of(first));
        for (Node node = left.poll(); node != null; node = left.poll()) {
            if (!node.settled) {
                node.settled = true;
                for (Edge edge : node.serves) {
                    block(edge.child(), edge.key());
                    left.add(edge.child());
                }
            }
        }
    }

    private void sort() {
        nodes.stream().filter(node -> !node.settled && node.needs.isEmpty()).forEach(ready::add);
        for (Node node : nodes) {
            takeReady();
            while (!node.settled) {
                open(cycleFrom(node));
                takeReady();
            }
        }
    }

    private void takeReady() {
        for (Node node = ready.poll(); node != null; node = ready.poll()) {
            node.settled = true;
            writes.add(new Write(node.waiting, node.nulls));
            node.serves.forEach(this::remove);
        }
    }

    private void remove(Edge edge) {
        Node child = edge.child();
        if (child.needs.remove(edge) && child.needs.isEmpty() && !child.settled) {
            ready.add(child);
        }
    }

    /**
     * Returns a cycle that keeps {@code start} from being written. Call it only when no row is ready. Every unsettled row then needs another unsettled row, so
     * following the {@code needs} edges must come back to a row that was already visited.
     */
    private static List<Edge> cycleFrom(Node start) {
        List<Edge> path = new ArrayList<>();
        Map<Node, Integer> visited = new HashMap<>();
        for (Node node = start; ; node = path.get(path.size() - 1).parent()) {
            Integer first = visited.putIfAbsent(node, path.size());
            if (first != null) {
                return path.subList(first, path.size());
            }
            path.add(node.needs.get(0));
        }
    }

    private void open(List<Edge> cycle) {
        for (Edge edge : cycle) {
            if (edge.key() != null && edge.key().deferrable()) {
                remove(edge);
                return;
            }
        }
        for (Edge edge : cycle) {
            SinkRow row = edge.child().waiting.row();
            List<TableColumn> nullable =
                    edge.key() == null || row.key() == null ? List.of() : nullable(row.target(), edge.key());
            if (!nullable.isEmpty()) {
                nullable.forEach(column -> edge.child().nulls.add(column.name()));
                remove(edge);
                return;
            }
        }
        cycle.forEach(edge -> edge.child().waiting.inCycle = true);
        leaveOut(cycle.get(0).child());
    }

    /**
     * Returns the columns of a foreign key that may be set to null. One such column is enough to break a cycle, since the database does not look for a parent
     * row when any column of the foreign key is null.
     */
    static List<TableColumn> nullable(Target child, ForeignKey key) {
        return key.childColumns().stream()
                .filter(name -> !child.identity().contains(name))
                .flatMap(name -> Stream.ofNullable(child.definition().columns().get(name)))
                .filter(TableColumn::nullable)
                .toList();
    }
}
