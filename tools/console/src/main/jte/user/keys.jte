@import dev.kelpfs.console.login.LoginSession
@import dev.kelpfs.console.page.Icon
@import dev.kelpfs.console.page.PageLinks
@import dev.kelpfs.console.user.BucketAccess
@import dev.kelpfs.console.user.KeyPages
@import java.util.List
@param LoginSession session
@param List<KeyPages.Key> keys
@param String next
@param List<String> buckets
@param String endpoint
<p class="lead">S3 endpoint: <code>${endpoint}</code></p>
@if(session.mayAnywhere("iam:CreateUser"))
  <section class="card">
    <h2>Create a key for one bucket</h2>
    @if(buckets.isEmpty())
      <p><a href="buckets">Create a bucket</a> first.</p>
    @else
      <form method="post" action="bucket-key-create" class="fields">
        <label>Name <input name="name" required maxlength="64" pattern="[A-Za-z0-9_+=,.@\-]+" placeholder="backup-job" spellcheck="false"></label>
        <label>Bucket
          <select name="bucket" required>
            <option value="">Choose a bucket</option>
            @for(String bucket : buckets)
              <option>${bucket}</option>
            @endfor
          </select>
        </label>
        <label>Access
          <select name="access" required>
            <option value="">Choose the access</option>
            @for(BucketAccess access : BucketAccess.values())
              <option value="${access}">${access.title()}</option>
            @endfor
          </select>
        </label>
        <button class="primary">@template.part.icon(Icon.KEY)Create access key</button>
      </form>
    @endif
    <p class="muted">This creates a user with that name and access to nothing else. For other permissions, see <a href="users">Users</a>.</p>
  </section>
@endif
<section class="card">
  @template.user.keyTable(session, keys)
  @template.part.more(!next.isEmpty(), PageLinks.to("keys", "after", next))
  <p class="muted">Keys from environment variables, such as <code>MINIO_ROOT_USER</code>, are not listed.</p>
</section>
