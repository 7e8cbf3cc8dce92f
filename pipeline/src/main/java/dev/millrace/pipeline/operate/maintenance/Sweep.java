package dev.millrace.pipeline.operate.maintenance;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.verify.OpenSink;
import dev.millrace.pipeline.Plural;
import dev.millrace.pipeline.deployed.DeployedPart;
import dev.millrace.pipeline.operate.DeployedPipeline;
import dev.millrace.pipeline.operate.OperationContext;
import dev.millrace.rows.connect.verify.FormerRows;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.errors.DataException;

/**
 * Deletes a sink's {@link FormerRows} that have not come again, once the pipeline has caught up. It stops no part.
 *
 * <p>Installations of one pipeline may share a target, such as one for each shop. Their {@link InputIdentity} may differ, but one URL
 * can also name a database on each machine. Such shops may have most products in common, but not their orders. So if most former rows of
 * one table are missing, all tables keep theirs. That also guards against an emptied source.
 *
 * @param out takes a line for each table that has lost or kept former rows
 */
record Sweep(OperationContext context, String connector, Consumer<Problem> out) {

    enum Result {
        /** The sink knows of no former rows. */
        NO_ROWS,
        /** The pipeline has yet to catch up. */
        TOO_EARLY,
        /** All former rows have come again, are deleted, or have a due repair. */
        SWEPT
    }

    private static final String NOT_WRITTEN = "the sink does not write it any more";

    Result run() throws InterruptedException {
        ConnectWorker worker = context.worker();
        try (OpenSink sink = OpenSink.of(worker.worker(), connector, worker.config(connector))
                        .orElseThrow();
                ContextClassLoader ignored = sink.enter()) {
            DeployedPipeline pipeline = DeployedPipeline.of(worker, connector);
            DeployedPart part = pipeline.part(connector);
            var input = InputIdentity.of(worker.worker(), part, pipeline.upstream(part));
            sink.target().noteInput(input.topicIds(), input.checksum());
            if (sink.target().formerRows().isEmpty()) {
                return Result.NO_ROWS;
            }
            if (!new SinkProgress(context, connector).awaitWritten()) {
                return Result.TOO_EARLY;
            }
            sweep(sink, DeployedPipeline.of(worker, connector), input); // The wait may have added topics.
            return Result.SWEPT;
        }
    }

    private void sweep(OpenSink sink, DeployedPipeline pipeline, InputIdentity input) {
        var topics = MirroredTopics.of(context.worker(), pipeline);
        List<FormerRows> mirrored = new ArrayList<>();
        List<FormerRows> missing = new ArrayList<>();
        Map<FormerRows, String> staying = new LinkedHashMap<>();
        for (FormerRows rows : sink.target().formerRows()) {
            keepPresentRows(sink, rows).ifPresent(reason -> staying.put(rows, reason));
            boolean areMostlyMissing = rows.areMostlyMissing();
            if (topics.tablesOf(rows.topic()).isEmpty()) {
                staying.putIfAbsent(rows, "they do not come only from mirrors that see all rows");
            } else if (rows.hasOtherInput(input.checksum())) {
                staying.putIfAbsent(rows, "they were read with another address, filter or query");
            } else {
                mirrored.add(rows);
                // A restored topic has its old id, which proves that the rows are its own.
                if (areMostlyMissing && !input.topicIds().contains(rows.topicId())) {
                    missing.add(rows);
                }
            }
        }
        // One change can replace all rows of a view, so its tables decide for it.
        Optional<FormerRows> foreign = missing.stream()
                .filter(rows -> !topics.isViewOf(rows.topic(), mirrored))
                .findFirst();
        if (foreign.isPresent()) {
            String reason =
                    "most of those in " + foreign.get().table() + " have not come again, and may be of another source";
            mirrored.forEach(rows -> staying.putIfAbsent(rows, reason));
            // The evidence goes last, so that a sweep after a kill decides the same.
            staying.put(foreign.get(), Objects.requireNonNull(staying.remove(foreign.get())));
        } else {
            mirrored.removeAll(staying.keySet());
            removeAll(mirrored);
        }
        staying.forEach(this::giveUp);
    }

    private void removeAll(List<FormerRows> tables) {
        Map<FormerRows, String> staying = new LinkedHashMap<>();
        tables.forEach(rows -> remove(rows, staying));
        // With foreign keys, each pass may free the rows of further tables.
        for (int before = Integer.MAX_VALUE; staying.size() < before; ) {
            before = staying.size();
            List.copyOf(staying.keySet()).forEach(rows -> remove(rows, staying));
        }
        staying.forEach(this::giveUp);
    }

    /** Exempts the rows that the topic has. Returns a reason if the others must stay too. */
    private static Optional<String> keepPresentRows(OpenSink sink, FormerRows rows) {
        Set<String> tables = new HashSet<>();
        var hasBadRecord = new AtomicBoolean();
        try (var reader = sink.newReader()) {
            reader.forEach(rows.topic(), record -> {
                try {
                    Optional.ofNullable(sink.delivered(record))
                            .map(sink.target()::expect)
                            .ifPresent(row -> {
                                rows.keep(row);
                                tables.add(row.layout().table());
                            });
                } catch (DataException e) {
                    hasBadRecord.set(true); // Its key is unknown, so any former row may be its last good version.
                }
            });
        }
        if (hasBadRecord.get()) {
            return Optional.of("some of its records were set aside");
        }
        if (tables.isEmpty()) { // A tombstone shows where the rows of an empty topic would go.
            Optional.ofNullable(sink.delivered(new ConsumerRecord<>(rows.topic(), 0, 0, null, null)))
                    .map(sink.target()::table)
                    .ifPresent(tables::add);
        }
        return tables.contains(rows.table()) ? Optional.empty() : Optional.of(NOT_WRITTEN);
    }

    private void remove(FormerRows rows, Map<FormerRows, String> staying) {
        FormerRows.Removal removal = rows.remove();
        if (removal.rows() > 0) {
            out.accept(Code.OTHER.of(
                    "deleted {} of an earlier run or server from {}", Plural.of(removal.rows(), "row"), rows.table()));
        }
        if (removal.reasonToStay() == null) {
            staying.remove(rows);
            rows.forget();
        } else {
            staying.put(rows, removal.reasonToStay());
        }
    }

    /** The repair is stored before the evidence for it is forgotten. */
    private void giveUp(FormerRows rows, String reason) {
        if (rows.areAnyMissing()) {
            Problem due = Code.NEEDS_REPAIR
                    .of(
                            "{} may keep rows of an earlier run or server, since {}; {} --repair removes them, with those of other writers",
                            Term.table(rows.topic()).as(rows.table()),
                            reason,
                            Term.VERIFY)
                    .verifying(connector);
            out.accept(due.asWarning());
            if (!reason.equals(NOT_WRITTEN)) {
                Doubts.store(context.worker(), connector, _ -> false, List.of(due));
            }
        }
        rows.forget();
    }
}
