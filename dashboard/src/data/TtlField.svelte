<!-- The form fields of an optional TTL, which Prompt converts to `ttlSeconds`. -->
<script lang="ts">
  const SECONDS = { seconds: 1, minutes: 60, hours: 3_600, days: 86_400 };
</script>

<label>TTL <input name="ttl" type="number" min="1" placeholder="no expiry" /></label>
<label>
  Unit
  <select name="unit">
    {#each Object.entries(SECONDS) as [unit, value] (unit)}<option {value}>{unit}</option>{/each}
  </select>
</label>
