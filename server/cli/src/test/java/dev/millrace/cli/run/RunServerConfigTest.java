package dev.millrace.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.plugin.LocalPlugins;
import dev.millrace.pipeline.declaration.Format;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Places;
import dev.millrace.pipeline.sql.Descriptions;
import dev.millrace.server.assembly.MillraceServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RunServerConfigTest {

    private static Map<String, String> worker(boolean finite, boolean untilDone) {
        return worker(finite, untilDone, Map.of());
    }

    private static Map<String, String> worker(boolean finite, boolean untilDone, Map<String, Pipeline.Topic> topics) {
        var pipeline = new Pipeline(
                "orders",
                Path.of("/p"),
                Map.of(),
                finite,
                Format.UNSET,
                List.of(),
                topics,
                Map.of(),
                Map.of(),
                new Pipeline.Errors(false, List.of()),
                List.of(),
                new Places(Path.of("pipeline.yaml"), Map.of()),
                Pipeline.ShortForm.NONE,
                null,
                null,
                new Pipeline.Parallelism(1, List.of()),
                List.of());
        var options = new RunOptions(Path.of("/p"), Map.of(), null, untilDone, null, false, List.of(), Set.of());
        return RunServerConfig.of(
                        options,
                        PipelinePart.of(pipeline, LocalPlugins.ends(List.of()), Set.of(), Descriptions.NONE),
                        Path.of("/data"),
                        untilDone)
                .connect();
    }

    @Test
    void the_registry_has_the_login_before_the_pipeline_is_known() {
        BrokerAccess cluster = BrokerAccess.of("b:1").with(Map.of("security.protocol", "SSL"));
        var options = new RunOptions(Path.of("/p"), Map.of(), cluster, true, null, false, List.of(), Set.of());

        assertThat(RunServerConfig.withoutWorker(options, Path.of("/data")).connect())
                .containsEntry("security.protocol", "SSL");
    }

    @Test
    void a_query_is_planned_with_no_registry_but_one_that_the_user_names() {
        assertThat(registryToDescribe()).isEmpty();
        assertThat(registryToDescribe("schema.registry.url=http://a:1")).isEqualTo("http://a:1");
    }

    private static String registryToDescribe(String... overrides) {
        var options = new RunOptions(Path.of("/p"), Map.of(), null, true, null, false, List.of(overrides), Set.of());
        return MillraceServer.workerConfig(RunServerConfig.toDescribe(options, Path.of("/data"), Map.of()), "b:1")
                .schemaRegistryUrl();
    }

    @Test
    void turns_on_only_the_config_providers_that_connectors_refer_to() {
        assertThat(RunServerConfig.providersOf(List.of(Map.of("url", "db?password=${env:DB}", "index", "${field:id}"))))
                .isEqualTo("env");
        assertThat(worker(true, true)).doesNotContainKey("config.providers");
    }

    @Test
    void the_assembly_has_the_login_and_the_registry_of_the_cluster() {
        Map<String, String> login = Map.of("security.protocol", "SSL", "schema.registry.url", "https://a:2");
        var options = new RunOptions(
                Path.of("/p"), Map.of(), BrokerAccess.of("a:1").with(login), null, null, false, List.of(), Set.of());

        assertThat(RunServerConfig.withoutWorker(options, Path.of("/data")).connect())
                .isEqualTo(login);
    }

    @Test
    void enlarges_batches_only_for_few_partitions() {
        assertThat(worker(true, true, Map.of("orders", new Pipeline.Topic(16, null, Map.of()))))
                .containsEntry("producer.batch.size", "524288");
        assertThat(worker(true, true, Map.of("orders", new Pipeline.Topic(17, null, Map.of()))))
                .doesNotContainKey("producer.batch.size");
    }

    @Test
    void shortens_fetches_in_a_run_that_ends_by_itself_whatever_the_file_says() {
        assertThat(worker(false, true)).containsEntry("consumer.fetch.max.wait.ms", "100");
        assertThat(worker(true, false)).containsEntry("consumer.fetch.max.wait.ms", "1000");
    }
}
