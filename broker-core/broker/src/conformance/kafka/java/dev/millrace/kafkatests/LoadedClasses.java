package dev.millrace.kafkatests;

import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.asm.AsmVisitorWrapper;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;

/** Changes Kafka's classes for the rest of this process. */
final class LoadedClasses {

    private LoadedClasses() {}

    static void redefine(Class<?> type, AsmVisitorWrapper advice) {
        ByteBuddyAgent.install();
        new ByteBuddy()
                .redefine(type)
                .visit(advice)
                .make()
                .load(type.getClassLoader(), ClassReloadingStrategy.fromInstalledAgent());
    }
}
