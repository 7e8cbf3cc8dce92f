package dev.millrace.connector.files;

import dev.millrace.testing.ChildProcess;
import dev.millrace.testing.ProcessStarts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** Writes a topic to its end, from the offset in the manifest.  */
final class WriterProcess {

    private static final int BATCH = 500;

    private static final Schema ROW = SchemaBuilder.struct()
            .field("id", Schema.INT64_SCHEMA)
            .field("folder", Schema.INT64_SCHEMA)
            .field("text", Schema.STRING_SCHEMA)
            .build();

    private WriterProcess() {}

    /** Starts the process with a heap of 96 MB. */
    static Process start(Format format, Object output, long end, int folders, Map<String, String> settings)
            throws IOException {
        List<String> command = new ArrayList<>(
                ChildProcess.java(WriterProcess.class, format.name(), output.toString(), "" + end, "" + folders));
        command.add(command.indexOf("-cp"), "-Xmx96m");
        settings.forEach((name, value) -> command.addAll(List.of(name, value)));
        return ProcessStarts.start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT));
    }

    public static void main(String[] arguments) {
        var worker = new Worker(Map.of("partition.field.name", "folder", "rotate.interval.ms", "3600000"));
        SinkTask task = worker.start(
                Format.valueOf(arguments[0]).sink.get(),
                arguments[1],
                Stream.of(arguments).skip(4).toArray());
        long end = Long.parseLong(arguments[2]);
        int folders = Integer.parseInt(arguments[3]);
        for (long from = (Long) worker.rewinds.getOrDefault(Worker.ROWS, 0L); from < end; from += BATCH) {
            List<SinkRecord> batch = LongStream.range(from, Math.min(end, from + BATCH))
                    .mapToObj(id -> Worker.record(
                            id,
                            null,
                            new Struct(ROW)
                                    .put("id", id)
                                    .put("folder", id % folders)
                                    .put("text", text(id))))
                    .toList();
            repeat(() -> task.put(batch));
        }
        repeat(() -> task.flush(Map.of()));
        task.stop();
    }

    private static String text(long id) {
        return "row " + id + "-".repeat(300);
    }

    private static void repeat(Runnable call) {
        while (true) {
            try {
                call.run();
                return;
            } catch (RetriableException e) {
                System.err.println(e.getMessage());
            }
        }
    }

    /** Reads all files, requires that each row is whole and stands once, and returns their number. */
    static int count(Format format, Worker worker, Object output) throws InterruptedException {
        BitSet ids = new BitSet();
        SourceTask task = worker.start(format.source.get(), output + "/**", "follow", true);
        for (List<SourceRecord> batch = task.poll(); batch != null; batch = task.poll()) {
            for (SourceRecord record : batch) {
                int id = Format.id(record);
                if (ids.get(id) || !text(id).equals(((Struct) record.value()).get("text"))) {
                    throw new AssertionError("doubled or changed: " + record.sourceOffset());
                }
                ids.set(id);
            }
        }
        task.stop();
        return ids.cardinality();
    }
}
