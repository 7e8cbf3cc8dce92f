package dev.millrace.pipeline.plan.shortform.type;

import dev.millrace.pipeline.declaration.Endpoint;
import dev.millrace.pipeline.declaration.Source;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** New posts of a social network. */
final class SocialSource implements SourceType {

    @Override
    public String name() {
        return "social";
    }

    @Override
    public String connectorClass() {
        return "dev.millrace.connector.social.SocialSourceConnector";
    }

    @Override
    public Set<String> keys() {
        return Set.of("url");
    }

    @Override
    public void translate(Source source, Draft draft) {
        Endpoint endpoint = source.endpoint();
        if (Boolean.FALSE.equals(source.follow())) {
            throw endpoint.at("follow").error("a network has no end: remove the key");
        }
        if (endpoint.url() != null) {
            draft.set("url", endpoint.url(), endpoint.at("url"));
        }
        draft.set("topic", source.topicName(), endpoint.at("topic"));
        draft.set("malformed.messages", "fail");
        SourceType.keyFromValue(source, draft);
    }

    @Override
    public List<Topics> topics(Map<String, String> config) {
        return PluginSource.topicIn(config, "topic");
    }

    @Override
    public boolean follows(Source source, Map<String, String> config) {
        return true;
    }

    @Override
    public Optional<String> setAside(String topic, Draft draft) {
        draft.set("malformed.messages", "dead-letter");
        draft.set("malformed.messages.topic", topic);
        return Optional.of(draft.get("malformed.messages.topic"));
    }
}
