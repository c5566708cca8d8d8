import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapreduce.Job;
import org.apache.hadoop.mapreduce.JobID;
import org.apache.hadoop.mapreduce.OutputCommitter;
import org.apache.hadoop.mapreduce.RecordWriter;
import org.apache.hadoop.mapreduce.TaskAttemptContext;
import org.apache.hadoop.mapreduce.TaskAttemptID;
import org.apache.hadoop.mapreduce.TaskID;
import org.apache.hadoop.mapreduce.TaskType;
import org.apache.hadoop.mapreduce.lib.output.TextOutputFormat;
import org.apache.hadoop.mapreduce.task.TaskAttemptContextImpl;

/** Exercises Hadoop's S3A: files and folders, and job output published by the magic committer. */
public class S3a {
    public static void main(String[] args) throws Exception {
        Configuration options = new Configuration();
        options.set("fs.s3a.endpoint", args[0]);
        options.set("fs.s3a.path.style.access", "true");
        options.set("fs.s3a.access.key", System.getenv("AWS_ACCESS_KEY_ID"));
        options.set("fs.s3a.secret.key", System.getenv("AWS_SECRET_ACCESS_KEY"));
        options.set("mapreduce.outputcommitter.factory.scheme.s3a", "org.apache.hadoop.fs.s3a.commit.S3ACommitterFactory");
        options.set("fs.s3a.committer.name", "magic");
        FileSystem files = FileSystem.get(URI.create("s3a://hadoop/"), options);
        files(files);
        job(files, options);
        files.delete(new Path("/out"), true);
        files.close();
        System.exit(0);
    }

    private static void files(FileSystem files) throws Exception {
        files.mkdirs(new Path("/dir/empty"));
        byte[] content = "hello".repeat(4_000_000).getBytes(StandardCharsets.US_ASCII);
        try (FSDataOutputStream out = files.create(new Path("/dir/file"))) {
            out.write(content);
        }
        require(files.getFileStatus(new Path("/dir/file")).getLen() == content.length, "correct file length");
        try (FSDataInputStream in = files.open(new Path("/dir/file"))) {
            in.seek(content.length - 5);
            byte[] end = new byte[5];
            in.readFully(end);
            require(new String(end, StandardCharsets.US_ASCII).equals("hello"), "correct content at the end of the file");
        }
        require(files.rename(new Path("/dir"), new Path("/moved")), "the folder is renamed");
        FileStatus[] listed = files.listStatus(new Path("/moved"));
        require(listed.length == 2, "the renamed folder contains a file and an empty folder");
        require(files.delete(new Path("/moved"), true) && !files.exists(new Path("/moved")), "the folder is deleted");
    }

    private static void job(FileSystem files, Configuration options) throws Exception {
        Job job = Job.getInstance(options);
        Path out = new Path("s3a://hadoop/out");
        TextOutputFormat.setOutputPath(job, out);
        JobID id = new JobID("20261220", 1);
        TaskAttemptID attempt = new TaskAttemptID(new TaskID(id, TaskType.REDUCE, 0), 0);
        Configuration settings = job.getConfiguration();
        settings.set("mapreduce.job.id", id.toString());
        settings.set("mapreduce.task.attempt.id", attempt.toString());
        settings.setInt("mapreduce.job.application.attempt.id", 0);
        TaskAttemptContext context = new TaskAttemptContextImpl(settings, attempt);
        TextOutputFormat<Text, Text> format = new TextOutputFormat<>();
        OutputCommitter committer = format.getOutputCommitter(context);
        require(committer.toString().contains("Magic"), "the magic committer is in use, got " + committer);
        committer.setupJob(context);
        committer.setupTask(context);
        RecordWriter<Text, Text> writer = format.getRecordWriter(context);
        for (int line = 0; line < 100_000; line++) writer.write(new Text("key" + line), new Text("value"));
        writer.close(context);
        require(!files.exists(new Path(out, "part-r-00000")), "no output is visible before the commit");
        require(committer.needsTaskCommit(context), "the task has output");
        committer.commitTask(context);
        committer.commitJob(context);
        require(files.getFileStatus(new Path(out, "part-r-00000")).getLen() > 1_000_000, "the job output exists");
        require(files.exists(new Path(out, "_SUCCESS")), "the _SUCCESS marker exists");
    }

    private static void require(boolean holds, String what) {
        if (!holds) throw new AssertionError("expected: " + what);
    }
}
