# The old password was PLANTED1
external_url 'https://git.example.com'
roles %w(application_role)
net = '10.0.0'
gitlab_rails['redis_host'] = "#{net}.5" # it's shared; PLANTED2
gitlab_rails['redis_database'] = 0
gitlab_rails[:db_password] = 'PLANTED3 \' # ] end'
gitlab_rails['smtp_password'] = 90210
gitlab_rails['redis_cache_instance'] = 'redis://:PLANTED4@cache:6379/2'
gitlab_rails['hook_url'] = 'https://hooks.example.com/PLANTED5?a=PLANTED6'
gitlab_rails['db_host'] = 'git:PLANTED7@db'
gitlab_rails['monitoring_whitelist'] = ['127.0.0.0/8', '10.0.0.0/8',]
gitlab_rails['env'] = { 'MY_NAME' => 'PLANTED8', 'https://a:PLANTED9@b' => 1 }
gitlab_rails['ldap_servers'] = YAML.load <<-'EOS'
  main: # PLANTED10
    host: 'ldap.example.com'
    password: 'PLANTED11'
EOS
nginx['custom_gitlab_server_config'] = <<~TEXT
  puma['PLANTED12'] = 1
TEXT
=begin
puma['PLANTED13'] = 1
=end
gitlab_rails['auto_migrate'] = false; puma['listen'] = '10.0.0.1'
gitaly['configuration'] = {
  auth: { token: 'PLANTED14' },
  "storage": [
    { name: 'default', max_size: 2 * 1_024 }
  ]
}
git_data_dirs({ "default" => { "path" => "/srv/git" } })
