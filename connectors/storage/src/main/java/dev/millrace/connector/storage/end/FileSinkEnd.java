package dev.millrace.connector.storage.end;

import dev.millrace.connector.storage.Compression;
import dev.millrace.connector.storage.sink.SinkSettings;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.SinkEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.problem.Term;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** One file, or a folder with files for each topic, on a disk or in a bucket. */
public abstract class FileSinkEnd extends SinkEnd {

    private static final String TOPIC = "{{topic}}";
    private static final String SUFFIX = "{{suffix}}";

    private final Set<Trait> ofFormat;

    protected FileSinkEnd(FileType type, String connectorClass, Trait... ofFormat) {
        super(type, connectorClass, Map.of(SinkSettings.OUTPUT_PATH, "path"));
        this.ofFormat = Set.of(ofFormat);
    }

    /** The key {@code table} is only a part of the template for names, so no setting stands for it. */
    @Override
    public boolean takes(String key) {
        return key.equals("table") || super.takes(key);
    }

    /** Adds the settings of the format, for files with a name that comes from this key. */
    protected void configureFormat(EndDraft draft, String name, String key) {}

    @Override
    public void configure(EndDraft draft) {
        List<String> paths = FileType.typed(draft);
        if (paths.size() != 1 || paths.get(0).matches("(?s).*[*?].*")) {
            throw draft.error("path", "is {}: name one file or folder", paths.isEmpty() ? "missing" : "a list or glob");
        }
        String folder = FileType.resolved(draft).get(0);
        String file = Objects.requireNonNullElse(draft.value("table"), TOPIC);
        if (type().isFile(paths.get(0))) {
            requireOneFile(draft);
            int slash = folder.lastIndexOf('/');
            file = folder.substring(slash + 1);
            folder = slash < 0 ? "." : folder.substring(0, Math.max(1, slash));
        }
        draft.set(SinkSettings.OUTPUT_PATH, folder);
        String name = type().isFile(file) ? file : file + "." + type().name();
        String key = draft.value("table") == null ? "path" : "table";
        nameFiles(draft, name, key);
        if (draft.inputEnds()) {
            // One file for each topic. The end of a run finishes it; on workers, which know no end, a pause does.
            draft.set(SinkSettings.ROTATE_MS, Long.toString(TimeUnit.DAYS.toMillis(1)));
            draft.set(SinkSettings.IDLE_MS, "30000");
            draft.set(SinkSettings.REPLACE, "true");
        }
        configureFormat(draft, name, key);
    }

    private static void requireOneFile(EndDraft draft) {
        if (draft.value("table") != null) {
            throw draft.error("table", "the file has its name already: remove one of the names");
        }
        if (draft.topics().size() != 1 || !draft.topics().get(0).isOne()) {
            throw draft.error(
                    "path",
                    "one file can't hold {}: name a folder{}",
                    draft.topics(),
                    Term.of(Term.Kind.FILE_ADVICE, ", or one topic in from:", ""));
        }
        if (hasFolders(draft)) {
            throw draft.error("path", "one file has no folders by time or field: name a folder");
        }
    }

    /** With folders by time or field, each target has a folder above them, which a warehouse reads as a table. */
    private static void nameFiles(EndDraft draft, String name, String key) {
        Compression compression = Compression.ofName(name);
        int dot = name.lastIndexOf('.', compression == Compression.NONE ? name.length() : name.lastIndexOf('.') - 1);
        String stem = name.substring(0, dot);
        String rest = hasFolders(draft) ? "/" + stem + "-{{partition}}-{{start_offset:padding=true}}" : SUFFIX;
        draft.set(SinkSettings.FILE_NAME, stem + rest + name.substring(dot), key);
        if (compression != Compression.NONE) {
            draft.set(SinkSettings.COMPRESSION, compression.name().toLowerCase(Locale.ROOT), key);
        }
    }

    private static boolean hasFolders(EndDraft draft) {
        return draft.isGiven(SinkSettings.FOLDER_FIELDS, SinkSettings.PATH_FORMAT);
    }

    @Override
    public Set<Trait> traits(Map<String, String> config) {
        boolean hasParts = Stream.of(
                        SinkSettings.TABLE_TOPICS,
                        SinkSettings.MAX_BYTES,
                        SinkSettings.MAX_RECORDS,
                        SinkSettings.FLUSH_SIZE)
                .anyMatch(config::containsKey);
        Set<Trait> traits = EnumSet.of(Trait.FILES);
        traits.addAll(ofFormat);
        if (Boolean.parseBoolean(config.get(SinkSettings.REPLACE)) && !hasParts) {
            traits.add(Trait.WHOLE_FILES);
        }
        // A sink that writes other parts of a record than its value would show the header with the definition.
        if (!config.containsKey(SinkSettings.PARTS)) {
            traits.add(Trait.TAKES_DEFINITIONS);
        }
        return traits;
    }

    /** A template of the user's may keep the files of two sinks apart. */
    @Override
    public List<String> files(EndDraft draft) {
        return draft.isGiven(SinkSettings.FILE_NAME)
                ? List.of()
                : firstFiles(draft, Topics::regex).toList();
    }

    /** Returns the first file for each topic. The function names that of a family of topics. */
    static Stream<String> firstFiles(EndDraft sink, Function<Topics, String> ofFamily) {
        String folder = sink.get(SinkSettings.OUTPUT_PATH).replaceFirst("/*$", "/");
        String name = sink.get(SinkSettings.FILE_NAME).replace(SUFFIX, "");
        return sink.topics().stream()
                .map(topics -> folder + name.replace(TOPIC, topics.isOne() ? topics.target() : ofFamily.apply(topics)));
    }

    @Override
    public boolean keepLastRows(EndDraft draft, List<String> topics, boolean ofMirror) {
        boolean hasOwnNames = hasFolders(draft) || draft.isGiven(SinkSettings.FILE_NAME);
        if (draft.isGiven(SinkSettings.TABLE_TOPICS) || (hasOwnNames && !ofMirror)) {
            return false;
        }
        if (hasOwnNames) {
            throw draft.error(
                    "config",
                    "a mirror has one file for each table: remove the settings for folders and names of files");
        }
        topics.forEach(topic -> draft.add(SinkSettings.TABLE_TOPICS, topic));
        return true;
    }
}
