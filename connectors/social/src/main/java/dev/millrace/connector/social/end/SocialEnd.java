package dev.millrace.connector.social.end;

import dev.millrace.connector.social.source.SocialSettings;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.end.KeyKind;
import dev.millrace.rows.contract.end.SettingRole;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** New posts of a social network. */
public final class SocialEnd extends SourceEnd {

    private static final EndType TYPE = new EndType("social", List.of(), Set.of());

    public SocialEnd() {
        super(TYPE, "dev.millrace.connector.social.SocialSourceConnector", Map.of(SocialSettings.URL, "url"));
    }

    @Override
    public void configure(EndDraft draft) {
        if (draft.value("follow") != null && !draft.flag("follow")) {
            throw draft.error("follow", "a network has no end: remove the key");
        }
        draft.set(SocialSettings.URL, draft.value("url"));
        draft.set(SocialSettings.TOPIC, draft.topic(), "topic");
        draft.set(SocialSettings.MALFORMED, "fail");
    }

    @Override
    public List<Topics> topics(Map<String, String> config) {
        return Topics.in(config, SocialSettings.TOPIC);
    }

    @Override
    public List<String> settings(SettingRole role) {
        return role == SettingRole.MALFORMED ? List.of(SocialSettings.MALFORMED) : List.of();
    }

    @Override
    public Set<Trait> traits(Map<String, String> config) {
        return Set.of(Trait.FOLLOWS);
    }

    @Override
    public KeyKind keyKind(Map<String, String> config) {
        return KeyKind.EVENTS;
    }
}
