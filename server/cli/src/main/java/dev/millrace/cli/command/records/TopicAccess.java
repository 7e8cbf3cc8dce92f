package dev.millrace.cli.command.records;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.command.BrokerOptions;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RegistryOptions;
import dev.millrace.cli.command.UsageException;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.operations.records.Sender;
import dev.millrace.operations.records.format.Format;
import dev.millrace.operations.records.read.ScanConsumer;
import dev.millrace.server.UserError;
import dev.millrace.server.logging.Logs;
import java.time.Duration;
import java.util.Map;
import org.apache.commons.cli.Options;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The brokers, the registry and the formats that the options of a command name, and the clients for them. */
final class TopicAccess {

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Long enough for the election of a new leader. */
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(60);

    private static final int FETCH_BYTES = 4 << 20;

    /** Work with a consumer. */
    interface Reading<T> {
        T with(Consumer<byte[], byte[]> consumer) throws InterruptedException;
    }

    private final Invocation invocation;
    private final BrokerAccess brokers;
    private final boolean namesRegistry;
    private final Format keyFormat;
    private final Format valueFormat;

    TopicAccess(Invocation invocation) throws UsageException {
        this.invocation = invocation;
        this.brokers = BrokerOptions.accessOrDefault(invocation);
        this.namesRegistry = RegistryOptions.isNamed(invocation, brokers);
        this.keyFormat = format(invocation, "key-format");
        this.valueFormat = format(invocation, "value-format");
        Logs.hideClientRetries();
    }

    static Options addOptions(Options options) {
        String formats = "One of " + String.join(", ", Format.names()) + ". Default: auto.";
        options.addOption(Command.valued("key-format", "FORMAT", formats).oneOf(Format.names()))
                .addOption(Command.valued("value-format", "FORMAT", formats).oneOf(Format.names()));
        return BrokerOptions.addTo(options).addOption(RegistryOptions.url());
    }

    private static Format format(Invocation invocation, String option) throws UsageException {
        try {
            return Format.named(invocation.value(option).orElse(null));
        } catch (RequestRefusedException e) {
            throw new UsageException("--" + option + ": " + e.getMessage());
        }
    }

    Format keyFormat() {
        return keyFormat;
    }

    Format valueFormat() {
        return valueFormat;
    }

    Map<String, Object> registrySettings() throws UsageException {
        return RegistryOptions.settings(invocation, brokers);
    }

    boolean namesRegistry() {
        return namesRegistry;
    }

    <T> T withConsumer(boolean uncommitted, Reading<T> reading) throws InterruptedException {
        brokers.admin(Map.of()).close(Duration.ZERO); // Explains an address or a setting that can't work.
        var consumer =
                new ScanConsumer(brokers.config(ScanConsumer.settings(uncommitted, FETCH_BYTES)), Integer.MAX_VALUE);
        try {
            return reading.with(consumer);
        } catch (TimeoutException | AuthenticationException e) {
            throw new UserError(
                    brokers.refusal(e)
                            .orElse("the brokers on " + brokers + " do not answer within " + TIMEOUT.toSeconds()
                                    + " s: start them, or name others with --bootstrap-servers"),
                    e);
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    Producer<byte[], byte[]> producer() {
        return new KafkaProducer<>(
                brokers.config(Sender.settings(DELIVERY_TIMEOUT)),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }
}
