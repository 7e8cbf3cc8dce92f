package dev.millrace.connect.worker.factory;

import dev.millrace.connect.plan.TaskId;
import dev.millrace.connect.task.source.Alarm;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The alarm of one task, so that its wait for a broker delays no other. The thread exists only while it is in use. */
final class TaskAlarm implements Alarm {

    private final ScheduledThreadPoolExecutor executor;

    TaskAlarm(TaskId task) {
        executor = new ScheduledThreadPoolExecutor(1, alarms -> {
            Thread thread = new Thread(alarms, "task-alarm-" + task);
            thread.setDaemon(true);
            return thread;
        });
        executor.setKeepAliveTime(1, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
    }

    @Override
    public void after(long delayMs, Runnable work) {
        var unused = executor.schedule(work, delayMs, TimeUnit.MILLISECONDS);
    }
}
