package dev.millrace.pipeline.job;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.config.KnownKeys;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.streams.testing.TestRecord;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Runs a job of either API in its test driver, with one partition for each topic and without a broker. One thread. */
public interface JobDriver extends AutoCloseable {

    /**
     * Creates the driver of a job that has passed its {@link JobInspection}. The job's loader must be the thread's.
     *
     * @param registryUrl replaces the job's schema registry
     */
    static JobDriver open(JobConfig declared, ClassLoader classes, String registryUrl)
            throws ReflectiveOperationException {
        Map<String, String> connector = new HashMap<>(declared.toMap());
        connector.put(AbstractJobConnector.CONFIG_PREFIX + KnownKeys.SCHEMA_REGISTRY_URL, registryUrl);
        JobConfig job = JobConfig.of(connector);
        var environment = new JobEnvironment(
                "127.0.0.1:0",
                config -> Map.of(),
                Map.of(KnownKeys.SCHEMA_REGISTRY_URL, registryUrl),
                Path.of(System.getProperty("java.io.tmpdir")));
        JobContext context = environment.context(job);
        Object instance =
                Class.forName(job.className(), true, classes).getConstructor().newInstance();
        return instance instanceof Job own
                ? new DslJobDriver(own.build(context), environment.config(job))
                : KafkaJobDriver.of((KafkaJob) instance, context, environment.config(job));
    }

    /** Processes an input record. */
    void write(ProducerRecord<byte[], byte[]> record);

    /** Makes the job send the results that it holds back until its input ends. */
    void endInput();

    /** Returns the records of an output topic. */
    List<TestRecord<byte[], byte[]>> read(String topic);

    /** Returns the records that the operators have dropped, if the driver counts them. */
    default JobFigures.Dropped dropped() {
        return JobFigures.NONE.dropped();
    }

    @Override
    void close();
}
