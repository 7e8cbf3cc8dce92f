package dev.millrace.pipeline.testing;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.task.convert.RecordStages;
import dev.millrace.connect.worker.config.DefaultRegistry;
import dev.millrace.connect.worker.preview.DryRun;
import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Format;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.job.JobDriver;
import dev.millrace.pipeline.job.JobFrames;
import dev.millrace.pipeline.job.SilentLoggers;
import dev.millrace.pipeline.plan.Plan;
import dev.millrace.pipeline.plan.PlannedJob;
import dev.millrace.rows.connect.TableDescription;
import java.io.IOException;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Runs one test of a job, with empty state and a schema registry of its own in memory. */
final class JobTester {

    private final Plan plan;
    private final Pipeline pipeline;
    private final DryRun plugins;
    private final String registryUrl = "mock://test-" + UUID.randomUUID();

    JobTester(Plan plan, DryRun plugins) {
        this.plan = plan;
        this.pipeline = requireNonNull(plan.declaration().pipeline());
        this.plugins = plugins;
    }

    TestResult run(JobCase test) {
        PlannedJob planned = requireNonNull(plan.jobs().get(test.job()));
        JobConfig job = planned.config();
        try (URLClassLoader classes = planned.code().loader();
                ContextClassLoader ignored = ContextClassLoader.use(classes);
                var silent = new SilentLoggers("dev.millrace.streams.process.DropReport")) {
            List<ProducerRecord<byte[], byte[]>> input = encode(test);
            try (JobDriver driver = JobDriver.open(job, classes, registryUrl)) {
                List<String> differences = new ArrayList<>(process(test, input, driver, job.className()));
                if (differences.isEmpty()) {
                    differences.addAll(
                            compare(test, driver, planned.inspection().topics().outputs()));
                }
                if (!differences.isEmpty() && driver.dropped().total() > 0) {
                    differences.add(
                            "the job dropped records: " + driver.dropped().byReason());
                }
                return new TestResult(test.name(), test.where(), differences, List.of());
            }
        } catch (IOException | ReflectiveOperationException e) {
            throw new PipelineException(test.where() + ": job " + test.job() + " can't be tested: " + e, e);
        }
    }

    private List<ProducerRecord<byte[], byte[]>> encode(JobCase test) throws IOException, ReflectiveOperationException {
        if (pipeline.format() != Format.AVRO) {
            return new InputEncoder(test.input(), null).records();
        }
        try (var avro = new AvroConverters(plugins.converter(DefaultRegistry.AVRO_CONVERTER), registryUrl)) {
            return new InputEncoder(test.input(), avro).records();
        }
    }

    /** Returns the difference if the job fails and should not, or the reverse. */
    private static List<String> process(
            JobCase test, List<ProducerRecord<byte[], byte[]>> input, JobDriver driver, String className) {
        String expected = test.error();
        String step = "";
        try {
            for (int i = 0; i < input.size(); i++) {
                step = "the record of " + test.input().get(i).where();
                driver.write(input.get(i));
            }
            step = "the end of the input";
            driver.endInput();
        } catch (RuntimeException | LinkageError | AssertionError e) {
            String reason = RecordStages.reason(e);
            return expected != null && reason.contains(expected)
                    ? List.of()
                    : List.of("the job failed"
                            + JobFrames.place(e, className)
                                    .map(place -> " at " + place)
                                    .orElse("") + " with " + step + ": " + reason);
        }
        return expected == null ? List.of() : List.of("expected an error, but the job processed all records");
    }

    private List<String> compare(JobCase test, JobDriver driver, Set<String> outputs) {
        var decoder = new OutputDecoder(registryUrl);
        Map<String, List<JsonNode>> written = new HashMap<>();
        List<String> differences = new ArrayList<>();
        for (ExpectedTopic expected : test.expected()) {
            List<JsonNode> records = written.computeIfAbsent(
                    expected.topic(),
                    topic -> driver.read(topic).stream()
                            .filter(record -> record.value() != null
                                    || record.headers().lastHeader(TableDescription.HEADER) == null)
                            .map(record -> decoder.decode(topic, record))
                            .toList());
            // A misspelt topic would pass as an empty one.
            if (records.isEmpty() && !outputs.contains(expected.topic())) {
                throw expected.place()
                        .error("the job writes no topic '" + expected.topic() + "'"
                                + Hints.didYouMean(expected.topic(), outputs) + ": choose among "
                                + String.join(", ", new TreeSet<>(outputs)));
            }
            differences.addAll(expected.differences(records));
        }
        return differences;
    }
}
