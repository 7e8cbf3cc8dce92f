package dev.millrace.cli.command;

import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.end.Peers;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** The plugin of {@link PluginEndTest}. Its rows show the settings that it has got. */
public final class SheetSource extends SourceConnector {

    private Map<String, String> settings = Map.of();

    public static final class SheetEnd extends SourceEnd {

        public SheetEnd() {
            super(
                    new EndType("sheet", List.of("sheets://"), Set.of("xlsx")),
                    SheetSource.class.getName(),
                    Map.of("book", "path", "cells", "range", "sheets", "tables", "pause", "every", "names", "names"));
        }

        @Override
        public void configure(EndDraft draft) {
            draft.set("book", draft.value("url"));
            draft.values("path").forEach(path -> draft.set("book", draft.resolve(draft.directory(), path)));
            draft.set("cells", draft.value("range"));
            draft.entries("names").forEach((cell, name) -> draft.add("names", cell + "=" + name, "names", cell));
            draft.set("output", draft.topic());
        }

        @Override
        public void adapt(EndDraft draft, Peers readers) {
            draft.set("real.dates", String.valueOf(readers.traits().contains(Trait.REAL_DATES)));
        }

        @Override
        public List<Topics> topics(Map<String, String> config) {
            return Topics.in(config, "output");
        }
    }

    public static final class Reader extends SourceTask {

        private Map<String, String> settings = Map.of();

        @Override
        public void start(Map<String, String> given) {
            settings = given;
        }

        @Override
        public List<SourceRecord> poll() {
            return List.of(new SourceRecord(Map.of(), Map.of(), settings.get("output"), null, settings.get("book")));
        }

        @Override
        public void stop() {}

        @Override
        public String version() {
            return "1";
        }
    }

    @Override
    public void start(Map<String, String> given) {
        settings = given;
    }

    @Override
    public Class<Reader> taskClass() {
        return Reader.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int count) {
        return List.of(settings);
    }

    @Override
    public ConfigDef config() {
        var definition = new ConfigDef();
        for (String name : List.of("book", "cells", "sheets", "pause", "names", "output", "real.dates")) {
            definition.define(name, ConfigDef.Type.STRING, "", ConfigDef.Importance.LOW, "");
        }
        return definition;
    }

    @Override
    public void stop() {}

    @Override
    public String version() {
        return "1";
    }
}
