package dev.millrace.cli.command.records;

import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.operations.records.read.Scan;
import dev.millrace.operations.records.read.Start;
import dev.millrace.server.UserError;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Time;

/** Prints the records of scans, oldest first, until the output is complete. One thread. */
final class Tail {

    private static final long IDLE_MS = 200;

    /** The last records are found newest first, and wait in memory. */
    private static final long LAST_BYTES_MAX = Runtime.getRuntime().maxMemory() / 3;

    private final Consumer<byte[], byte[]> consumer;
    private final Scan.Query query;
    private final RecordOutput output;
    private final TailNotes notes;

    Tail(Consumer<byte[], byte[]> consumer, Scan.Query query, RecordOutput output, TailNotes notes) {
        this.consumer = consumer;
        this.query = query;
        this.output = output;
        this.notes = notes;
    }

    void run(Start start, int last, boolean follows) throws InterruptedException {
        Scan first = scan(start);
        if (start instanceof Start.Newest) {
            printLast(first, last);
        } else {
            while (!first.isFinished() && output.wanted() > 0) {
                output.print(next(first, output.wanted()).records());
            }
        }
        notes.reportFailures();
        if (follows) {
            follow(first.ends());
            notes.reportFailures();
        }
    }

    private void printLast(Scan scan, int count) {
        Deque<ConsumerRecord<byte[], byte[]>> records = new ArrayDeque<>();
        long bytes = 0;
        while (!scan.isFinished() && records.size() < count) {
            Scan.Page page = next(scan, count - records.size());
            page.records().forEach(records::addFirst);
            bytes += page.bytes();
            if (bytes > LAST_BYTES_MAX) {
                throw new UserError("the last " + count + " records do not fit into memory: ask for fewer, or use"
                        + " --from-time or --from-offset");
            }
        }
        output.print(records);
    }

    /** Outlasts the brokers' absence: a scan that fails is repeated from its last cursor. */
    private void follow(String firstEnds) throws InterruptedException {
        String ends = firstEnds;
        String cursor = null;
        while (output.wanted() > 0) {
            try {
                Scan scan = scan(cursor == null ? new Start.Since(ends, false) : new Start.Resume(cursor));
                ends = cursor == null ? scan.ends() : ends;
                cursor = scan.cursor();
                while (cursor != null && output.wanted() > 0) {
                    output.print(next(scan, output.wanted()).records());
                    cursor = scan.cursor();
                }
                notes.onAnswer(Time.SYSTEM.hiResClockMs());
                Thread.sleep(scan.size() < query.pageSize() ? IDLE_MS : 0);
            } catch (TimeoutException e) {
                notes.onTimeout();
            } catch (RequestRefusedException e) {
                throw e.status() == 404 ? new UserError("topic " + query.topic() + " has been deleted", e) : e;
            }
        }
    }

    private Scan.Page next(Scan scan, long limit) {
        Scan.Page page = scan.next((int) Math.min(limit, query.pageSize()));
        notes.onPage(page, scan, Time.SYSTEM.hiResClockMs());
        return page;
    }

    private Scan scan(Start start) {
        return new Scan(consumer, query, start, TopicAccess.TIMEOUT, Time.SYSTEM::hiResClockMs);
    }
}
