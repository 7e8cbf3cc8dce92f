package dev.millrace.connect.plugin;

import java.nio.file.Path;

/** The names with a meaning of their own in an entry of the plugin path. */
public final class PluginFolders {

    /** The folder of JDBC drivers. Each plugin that has drivers of its own also gets these. */
    public static final String DRIVERS = "jdbc-drivers";

    /** The file by which a jar declares its JDBC drivers. */
    public static final String DRIVER_SERVICES = "META-INF/services/java.sql.Driver";

    /** The prefix of a folder that is being installed or removed. Workers skip it. */
    public static final String UNFINISHED = ".unfinished-";

    /** The prefix of the bundled plugins' folders. Installed plugins may lie beside them. */
    static final String BUNDLED = "millrace-";

    private PluginFolders() {}

    public static boolean isUnfinished(Path folder) {
        return String.valueOf(folder.getFileName()).startsWith(UNFINISHED);
    }
}
