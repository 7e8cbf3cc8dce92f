package dev.millrace.cli.deploy;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.client.RestException;
import dev.millrace.connect.deploy.ApplyRequest;
import dev.millrace.connect.deploy.Cause;
import dev.millrace.connect.deploy.ConnectCluster;
import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.deploy.Recheck;
import dev.millrace.connect.deploy.Step;
import dev.millrace.connect.deploy.StepwiseCluster;
import dev.millrace.connect.deploy.StepwiseWrite;
import dev.millrace.connect.deploy.WriteResult;
import dev.millrace.connect.plan.TargetState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A cluster behind Kafka Connect's API, which has no owners, history or topics. */
final class KafkaCluster implements ConnectCluster, StepwiseCluster {
    private final RestClient client;
    private final Connectors connectors;
    private final Masking masking;

    KafkaCluster(RestClient client) {
        this.client = client;
        this.connectors = new Connectors(client);
        this.masking = new Masking(client);
    }

    @Override
    public Set<String> names() {
        return Set.copyOf(connectors.names());
    }

    @Override
    public Optional<Deployed> connector(String name) {
        return connectors
                .config(name)
                .map(config -> new Deployed(config, connectors.summary(name).state()));
    }

    @Override
    public Map<String, Owner> owners() {
        return Map.of();
    }

    @Override
    public Map<String, List<String>> claims() {
        return Map.of();
    }

    @Override
    public Map<String, String> mask(Map<String, String> config) {
        return masking.mask(config);
    }

    @Override
    public List<Diagnostic> validate(String name, Map<String, String> config) {
        String path =
                RestClient.path("connector-plugins", config.getOrDefault("connector.class", ""), "config", "validate");
        try {
            return client.send("PUT", path, config)
                    .path("configs")
                    .valueStream()
                    .map(setting -> setting.path("value"))
                    .flatMap(value -> value.path("errors")
                            .valueStream()
                            .map(error -> Diagnostic.error(
                                    name, value.path("name").asText(), masking.hide(error.asText(), config))))
                    .toList();
        } catch (RestException e) {
            if (e.status() == RestException.NO_ANSWER) {
                throw e;
            }

            return List.of(Diagnostic.error(
                    name, "connector.class", masking.hide(e.problem().toString(), config)));
        }
    }

    @Override
    public List<ApplyRequest.Topic> missingTopics(List<ApplyRequest.Topic> topics, Consumer<Diagnostic> problems) {
        if (!topics.isEmpty()) {
            problems.accept(Diagnostic.error(
                    "",
                    "",
                    "Kafka Connect's API can't create the pipeline's topics: create them, and pass --skip-topics"));
        }
        return List.of();
    }

    @Override
    public void createTopic(ApplyRequest.Topic topic) {
        throw new IllegalStateException("No topic is reported as missing");
    }

    @Override
    public WriteResult write(List<Step> changes, Cause cause, Supplier<Recheck> recheck) {
        return StepwiseWrite.run(this, changes);
    }

    @Override
    public void create(String name, Deployed connector) {
        Map<String, Object> body = new HashMap<>(Map.of("name", name, "config", connector.config()));
        // Older workers refuse the field.
        if (connector.state() != TargetState.RUNNING) {
            body.put("initial_state", connector.state());
        }
        send("POST", "/connectors", body, connector.config());
    }

    @Override
    public void update(String name, Map<String, String> config) {
        send("PUT", RestClient.path("connectors", name, "config"), config, config);
    }

    private void send(String method, String path, Object body, Map<String, String> config) {
        try {
            client.send(method, path, body);
        } catch (RestException e) {
            throw new RestException(e.status(), masking.hide(String.valueOf(e.getMessage()), config), e);
        }
    }

    @Override
    public void delete(String name) {
        client.send("DELETE", RestClient.path("connectors", name), null);
    }

    @Override
    public boolean isRefusal(RuntimeException failure) {
        return failure instanceof RestException refused && refused.status() / 100 == 4;
    }
}
