package dev.millrace.cli.cluster;

import dev.millrace.cli.TextTable;
import java.util.List;

/** The planned or completed moves of a rebalance. */
record RebalanceReport(boolean dryRun, List<Move> moves) implements Report {

    @Override
    public List<String> lines() {
        if (moves.isEmpty()) {
            return List.of("the replicas are balanced: nothing to move");
        }
        int copies = moves.stream().mapToInt(move -> move.added().size()).sum();
        if (!dryRun) {
            return List.of("partitions changed: " + moves.size() + ", replicas copied: " + copies);
        }
        var table = new TextTable("partition", "from", "to");
        moves.forEach(move -> table.add(
                move.topic() + "-" + move.partition(),
                move.from().toString(),
                move.to().toString()));
        return (table.render() + "dry run; partitions to change: " + moves.size() + ", replicas to copy: " + copies)
                .lines()
                .toList();
    }
}
