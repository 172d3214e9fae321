<!-- The form field `key` of a new key. -->
<script lang="ts">
  const { initial = "" }: { initial?: string } = $props();
</script>

<label class="full">
  Key (write any byte as \xNN)
  <input name="key" class="mono" required defaultValue={initial} autocapitalize="off" spellcheck="false" />
</label>
