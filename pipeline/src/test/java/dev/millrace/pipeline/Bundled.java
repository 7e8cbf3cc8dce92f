package dev.millrace.pipeline;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.plugin.Plugins;
import java.util.List;

/** The bundled plugins, which are on the class path of tests. */
public final class Bundled {

    public static final Plugins PLUGINS = Plugins.open(List.of(), Bundled.class.getClassLoader());
    public static final Ends ENDS = PLUGINS.ends();

    private Bundled() {}
}
