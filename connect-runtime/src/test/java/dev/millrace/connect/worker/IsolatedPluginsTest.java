package dev.millrace.connect.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.doubles.MemorySinkConnector;
import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.connect.plugin.SourceJar;
import dev.millrace.connect.task.convert.Converters;
import dev.millrace.connect.worker.config.Clients;
import dev.millrace.connect.worker.config.ConfiguredPlugins;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.connect.worker.config.WorkerConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigRequest.ClientType;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.Converter;
import org.apache.kafka.connect.storage.HeaderConverter;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IsolatedPluginsTest {
    private static final String NAME = "own.Checking";

    /** A plugin of all kinds, whose methods fail unless its class loader is the thread's. */
    private static final String SOURCE = """
            import java.util.*;
            import org.apache.kafka.common.config.*;
            import org.apache.kafka.common.config.provider.*;
            import org.apache.kafka.connect.connector.policy.*;
            import org.apache.kafka.connect.data.*;
            import org.apache.kafka.connect.sink.*;
            import org.apache.kafka.connect.storage.*;
            import org.apache.kafka.connect.transforms.*;
            import org.apache.kafka.connect.transforms.predicates.*;

            public class Checking extends StringConverter implements Transformation<SinkRecord>, Predicate<SinkRecord>,
                    ConfigProvider, ConnectorClientConfigOverridePolicy {
                private <T> T checked(T result) {
                    if (Thread.currentThread().getContextClassLoader() != getClass().getClassLoader()) {
                        throw new AssertionError("called with another class loader");
                    }
                    return result;
                }
                public void configure(Map<String, ?> settings) { checked(null); }
                public void close() { checked(null); }
                public byte[] fromConnectData(String topic, Schema schema, Object value) { return checked(new byte[1]); }
                public SchemaAndValue toConnectData(String topic, byte[] value) { return checked(new SchemaAndValue(null, "read")); }
                public SinkRecord apply(SinkRecord record) { return checked(null); }
                public boolean test(SinkRecord record) { return checked(true); }
                public ConfigData get(String path) { return checked(new ConfigData(Map.of("key", "provided"))); }
                public ConfigData get(String path, Set<String> keys) { return get(path); }
                public List<ConfigValue> validate(ConnectorClientConfigRequest request) { return checked(List.of(new ConfigValue("a"))); }
            }
            """;

    @Test
    void each_kind_of_plugin_is_called_with_its_own_class_loader(@TempDir Path folder) throws IOException {
        SourceJar jar = new SourceJar().with(NAME, SOURCE);
        List.of(
                        Converter.class,
                        HeaderConverter.class,
                        Transformation.class,
                        Predicate.class,
                        ConfigProvider.class,
                        ConnectorClientConfigOverridePolicy.class)
                .forEach(kind -> jar.withService(kind, NAME));
        jar.write(folder.resolve("own.jar"));
        WorkerConfig worker = WorkerConfig.of(Map.of(
                "bootstrap.servers",
                "unused:1",
                "plugin.path",
                folder.toString(),
                "plugin.discovery",
                "service_load",
                "config.providers",
                "own",
                "config.providers.own.class",
                NAME,
                WorkerConfig.CLIENT_OVERRIDE_POLICY,
                NAME));
        Map<String, String> config = Map.of(
                "connector.class",
                MemorySinkConnector.class.getName(),
                "key.converter",
                NAME,
                "value.converter",
                NAME,
                "header.converter",
                NAME,
                "transforms",
                "t",
                "transforms.t.type",
                NAME,
                "transforms.t.predicate",
                "p",
                "predicates.p.type",
                NAME);
        var record = new SinkRecord("topic", 0, null, "key", null, "value", 0);
        record.headers().addString("header", "text");
        ClassLoader callers = Thread.currentThread().getContextClassLoader();

        try (Plugins plugins = Plugins.discover(
                        List.of(folder.toString()), "service_load", getClass().getClassLoader());
                Secrets secrets = new Secrets(worker, plugins)) {
            var configured = new ConfiguredPlugins(worker, plugins);
            Converters converters = configured.converters(config);
            Clients.Owner owner = configured.owner(new TaskId("c", 0), config);

            assertThat(converters.fromBroker(converters.asConsumed(record)).value())
                    .isEqualTo("read");
            try (var chain = configured.<SinkRecord>transformations(config)) {
                assertThat(chain.apply(record)).isNull();
            }
            assertThat(secrets.resolve(Map.of("a", "${own:path:key}"))).containsValue("provided");
            assertThat(Clients.of(worker, plugins).judge(owner, Map.of(), new ConfigDef(), ClientType.CONSUMER))
                    .hasSize(1);
        }
        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(callers);
    }
}
