package dev.millrace.connector.storage.end;

import dev.millrace.connector.storage.Compression;
import dev.millrace.connector.storage.source.config.DeclaredFields;
import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.connector.storage.source.file.Glob;
import dev.millrace.connector.storage.source.file.PathList;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.SettingRole;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.problem.Text;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.PatternSyntaxException;

/** Rows of files in a folder or a bucket, with detected types. */
public abstract class FileSourceEnd extends SourceEnd {

    protected static final String KEY = "key.fields";
    private static final String VALUE_SCHEMA = "value.schema";

    /** With these, the source moves, marks or deletes files: empty or unreadable ones even without a commit. */
    private static final List<String> WRITING = List.of(
            FileSettings.CLEANUP_POLICY,
            FileSettings.FINISHED_PATH,
            FileSettings.ERROR_PATH,
            FileSettings.PROCESSING_EXTENSION);

    /** @param ownKeys the format's further {@link #keys} */
    protected FileSourceEnd(FileType type, String connectorClass, Map<String, String> ownKeys) {
        super(type, connectorClass, withSharedKeys(ownKeys));
    }

    private static Map<String, String> withSharedKeys(Map<String, String> own) {
        Map<String, String> keys = new HashMap<>(own);
        keys.putAll(Map.of(FileSettings.INPUT_PATH, "path", KEY, "key", Mirror.ENABLE, "mirror"));
        return Map.copyOf(keys);
    }

    @Override
    public void configure(EndDraft draft) {
        if (FileType.typed(draft).isEmpty() && !draft.isGiven(FileSettings.INPUT_PATH)) {
            throw draft.error("path", "is missing: name a file, a glob or a folder");
        }
        draft.set(FileSettings.INPUT_PATH, PathList.of(FileType.resolved(draft)));
        draft.set(FileSettings.TOPIC, draft.topic(), "topic");
        if (draft.value("layout") == null) {
            detect(draft);
        } else {
            draft.values("key").forEach(column -> draft.add(KEY, column, "key"));
        }
        if (draft.value("follow") != null) {
            draft.set(FileSettings.FOLLOW, String.valueOf(draft.flag("follow")), "follow");
        }
        if (draft.flag("follow") && draft.value("url") != null) {
            draft.set(FileSettings.EMPTY_POLL_WAIT_MS, "5000"); // Each listing has a price.
        }
        draft.set(EXACTLY_ONCE, "required");
    }

    /** Has the source find its files, columns and keys, since no layout declares them. */
    protected void detect(EndDraft draft) {
        draft.values("key").forEach(column -> draft.add(KEY, column, "key"));
        draft.set(FileSettings.WALK_RECURSIVELY, "true");
    }

    /** Makes columns of folders such as {@code day=2026-03-01}, unless the config lists the columns. */
    protected static void addFolderFields(EndDraft draft) {
        if (!draft.isGiven(DeclaredFields.FIELDS, VALUE_SCHEMA)) {
            draft.set(FileSettings.FOLDER_FIELDS, "true");
        }
    }

    @Override
    public Set<Trait> traits(Map<String, String> config) {
        boolean cleansUp = config.containsKey(FileSettings.FINISHED_PATH) || removesFiles(config);
        return Boolean.parseBoolean(config.getOrDefault(FileSettings.FOLLOW, String.valueOf(cleansUp)))
                ? Set.of(Trait.FILES, Trait.STORED, Trait.FOLLOWS)
                : Set.of(Trait.FILES, Trait.STORED, Trait.FINITE);
    }

    private static boolean removesFiles(Map<String, String> config) {
        String policy = config.getOrDefault(FileSettings.CLEANUP_POLICY, "").strip();
        return policy.isEmpty()
                ? !config.getOrDefault(FileSettings.FINISHED_PATH, "").isBlank()
                : !policy.equalsIgnoreCase("none");
    }

    @Override
    public Optional<String> obstacleToReload(Map<String, String> config) {
        return removesFiles(config)
                ? Optional.of(
                        "it moves or deletes the files that it has read: put them back, and remove its cleanup.policy and finished.path")
                : Optional.empty();
    }

    @Override
    public List<Topics> topics(Map<String, String> config) {
        return Topics.in(config, FileSettings.TOPIC);
    }

    @Override
    public List<String> settings(SettingRole role) {
        return switch (role) {
            case SELECTION -> List.of(FileSettings.INPUT_FILE_PATTERN);
            case COLUMN_TYPE -> List.of("field.NAME.type", "field.NAME.format", VALUE_SCHEMA);
            case DEFINITIONS -> List.of(FileSettings.TABLE_DEFINITION);
            case MALFORMED -> List.of(FileSettings.MALFORMED_ROWS);
            default -> List.of();
        };
    }

    @Override
    public void prepare(Use use, Map<String, String> config) {
        if (use == Use.SAMPLE) {
            WRITING.forEach(config::remove);
        } else if (use == Use.DESCRIBE_EMPTY) {
            config.replace(
                    FileSettings.FOLLOW, "true", "false"); // A followed file shows its columns with its first row.
        }
    }

    /** Several files are dealt out whole. */
    @Override
    public Optional<String> divide(EndDraft draft) {
        List<String> paths = FileType.typed(draft);
        if (paths.size() != 1 || !type().isFile(paths.get(0)) || Glob.isGlob(paths.get(0))) {
            return Optional.empty();
        }
        if (draft.value("url") != null || Compression.ofName(paths.get(0)) != Compression.NONE) {
            return Optional.of("each task would have to fetch or uncompress the whole file");
        }
        if (WRITING.stream().anyMatch(draft::isGiven)
                || draft.isGiven(FileSettings.FILE_CHANGED, FileSettings.METADATA_LOCATION)) {
            return Optional.of("its config needs the file as a whole");
        }
        if (!draft.has(Trait.FINITE)) {
            return Optional.of("its file is followed");
        }
        draft.set(FileSettings.RANGES, "true");
        return Optional.empty();
    }

    @Override
    public Optional<Text> meet(EndDraft source, EndDraft sink) {
        List<String> entries = PathList.entries(source.get(FileSettings.INPUT_PATH), any -> true);
        boolean isRead = sink.has(Trait.FILES)
                && FileSinkEnd.firstFiles(sink, family -> "table")
                        .anyMatch(file -> entries.stream().anyMatch(entry -> reads(source, entry, file)));
        return isRead ? Optional.of(Text.of("choose another path")) : Optional.empty();
    }

    /** Returns whether an entry of the source's paths would find this file, if it existed. */
    private boolean reads(EndDraft source, String entry, String file) {
        try {
            if (!file.startsWith(entry + "/")) {
                String glob = "glob:" + entry.replace("://", ":/").replace("/**/", "/**");
                return entry.equals(file)
                        || FileSystems.getDefault().getPathMatcher(glob).matches(Path.of(file));
            }
            int slash = file.lastIndexOf('/');
            String name = file.substring(slash + 1);
            String names = source.get(FileSettings.INPUT_FILE_PATTERN);
            String folders = Boolean.parseBoolean(source.get(FileSettings.FOLDER_FIELDS)) ? "(/[^/]+=[^/]*)*" : "";
            return (names.isEmpty() ? readsByDefault(name) : name.matches(names))
                    && (Boolean.parseBoolean(source.get(FileSettings.WALK_RECURSIVELY))
                            || file.substring(entry.length(), slash).matches(folders));
        } catch (PatternSyntaxException e) {
            return false; // The source's validation reports it.
        }
    }

    /** Returns whether the connector reads a file of a folder if no setting has a pattern. */
    protected boolean readsByDefault(String name) {
        return type().readsInFolder(name);
    }
}
