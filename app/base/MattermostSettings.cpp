// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/MattermostSettings.h"

#include <QHash>
#include <QRegularExpression>
#include <span>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

struct Section
{
    const char *name;
    const char *settings; ///< separated by spaces; `.*` stands for everything in a map
};

// The settings of 5.35 and of 11.9 to 12.1 that hold text. The classification is model-labelled, from the server's
// source. Prose such as BannerText is left out, because it may say anything.
constexpr Section PlainSettings[] = {
    {"AnnouncementSettings", "BannerColor BannerTextColor"},
    {"AutoTranslationSettings", "Agents.LLMServiceID Provider TargetLanguages"},
    {"BleveSettings", "IndexDir"},
    {"CacheSettings", "CacheType RedisCachePrefix"},
    {"ClientRequirements",
     "AndroidLatestVersion AndroidMinVersion DesktopLatestVersion DesktopMinVersion IosLatestVersion IosMinVersion"},
    {"ClusterSettings", "AdvertiseAddress BindAddress ClusterName NetworkInterface OverrideHostname"},
    {"ComplianceSettings", "Directory"},
    {"ContentFlaggingSettings", "NotificationSettings.EventTargetMapping.* ReviewerSettings.CommonReviewerIds "
                                "ReviewerSettings.TeamReviewersSetting.*"},
    {"DataRetentionSettings", "DeletionJobStartTime"},
    {"DeliveryTrackingSettings", "DriverName"},
    {"DisplaySettings", "CustomURLSchemes"},
    {"ElasticsearchSettings", "Backend CA ClientCert ClientKey GlobalSearchPrefix IgnoredPurgeIndexes IndexPrefix "
                              "PostsAggregatorJobStartTime Trace"},
    {"EmailSettings", "ConnectionSecurity EmailNotificationContentsType FeedbackEmail LoginButtonBorderColor "
                      "LoginButtonColor LoginButtonTextColor PushNotificationContents ReplyToAddress SMTPPort"},
    {"ExperimentalAuditSettings", "Certificate FileName"},
    {"ExperimentalSettings", "ClientSideCertCheck"},
    {"ExportSettings", "Directory"},
    {"FeatureFlags", "PluginApps PluginIncidentManagement TestFeature"},
    {"FileSettings",
     "AmazonS3Bucket AmazonS3PathPrefix AmazonS3Region AmazonS3StorageClass AzureAuthMode AzureCloud AzureContainer "
     "AzurePathPrefix AzureStorageAccount Directory DriverName ExportAmazonS3Bucket ExportAmazonS3PathPrefix "
     "ExportAmazonS3Region ExportAmazonS3StorageClass ExportAzureAuthMode ExportAzureCloud ExportAzureContainer "
     "ExportAzurePathPrefix ExportAzureStorageAccount ExportDirectory ExportDriverName InitialFont"},
    {"GitLabSettings", "ButtonColor Id Scope"},
    {"GoogleSettings", "ButtonColor Id Scope"},
    {"GuestAccountsSettings", "RestrictCreationToDomains"},
    {"ImageProxySettings", "ImageProxyType"},
    {"ImportSettings", "Directory"},
    {"IntuneSettings", "AuthService ClientId TenantId"},
    {"LdapSettings",
     "BaseDN ConnectionSecurity EmailAttribute FirstNameAttribute GroupDisplayNameAttribute GroupIdAttribute "
     "IdAttribute LastNameAttribute LoginButtonBorderColor LoginButtonColor LoginButtonTextColor LoginIdAttribute "
     "NicknameAttribute PictureAttribute PositionAttribute PrivateKeyFile PublicCertificateFile UsernameAttribute"},
    {"LocalizationSettings", "AvailableLocales DefaultClientLocale DefaultServerLocale"},
    {"LogSettings", "ConsoleLevel FileLevel FileLocation"},
    {"MessageExportSettings",
     "DailyRunTime ExportFormat GlobalRelaySettings.CustomHeaderName GlobalRelaySettings.CustomSMTPPort "
     "GlobalRelaySettings.CustomerType GlobalRelaySettings.EmailAddress GlobalRelaySettings.SenderAddress"},
    {"MetricsSettings", "ClientSideUserIds ListenAddress"},
    {"NativeAppSettings", "AppCustomURLSchemes"},
    {"NotificationLogSettings", "ConsoleLevel FileLevel FileLocation"},
    {"Office365Settings", "DirectoryId Id Scope"},
    {"OpenIdSettings", "AdditionalScopes ButtonColor Id Scope"},
    {"PluginSettings", "ClientDirectory Directory SignaturePublicKeyFiles"},
    {"RateLimitSettings", "VaryByHeader"},
    {"SamlSettings",
     "AssertionConsumerServiceURL CanonicalAlgorithm EmailAttribute FirstNameAttribute IdAttribute IdpCertificateFile "
     "IdpDescriptorURL LastNameAttribute LocaleAttribute LoginButtonBorderColor LoginButtonColor LoginButtonTextColor "
     "NicknameAttribute PositionAttribute PrivateKeyFile PublicCertificateFile ScopingIDPProviderId "
     "ServiceProviderIdentifier SignatureAlgorithm UsernameAttribute"},
    {"ServiceSettings",
     "AllowCorsFrom AllowEditPost AllowedUntrustedInternalConnections CollapsedThreads ConnectionSecurity "
     "CorsExposedHeaders DCRRedirectURIAllowlist DeveloperFlags ExperimentalGroupUnreadChannels FrameAncestors "
     "ImageProxyType LetsEncryptCertificateCacheFile LicenseFileLocation ListenAddress LocalModeSocketLocation "
     "ManagedResourcePaths MinimumDesktopAppVersion RefreshPostStatsRunTime RestrictCustomEmojiCreation "
     "RestrictLinkPreviews RestrictPostDelete TLSCertFile TLSKeyFile TLSMinVer TLSOverwriteCiphers "
     "TrustedProxyIPHeader WebserverMode"},
    {"SqlSettings", "DriverName"},
    {"SupportSettings", "ReportAProblemMail ReportAProblemType SupportEmail"},
    {"TeamSettings",
     "ExperimentalDefaultChannels ExperimentalPrimaryTeam LockProfileFieldsForEmailUsers RestrictCreationToDomains "
     "RestrictDirectMessage RestrictPrivateChannelCreation RestrictPrivateChannelDeletion "
     "RestrictPrivateChannelManageMembers RestrictPrivateChannelManagement RestrictPublicChannelCreation "
     "RestrictPublicChannelDeletion RestrictPublicChannelManagement RestrictTeamInvite TeammateNameDisplay"},
    {"ThemeSettings", "AllowedThemes DefaultTheme"},
    {"WranglerSettings", "AllowedEmailDomain PermittedWranglerRoles"},
};

constexpr Section LabelSettings[] = {
    {"ContentFlaggingSettings", "AdditionalSettings.Reasons"},
    {"ElasticsearchSettings", "Username"},
    {"EmailSettings", "FeedbackName"},
    {"GitLabSettings", "ButtonText"},
    {"GoogleSettings", "ButtonText"},
    {"LdapSettings", "AdminFilter BindUsername GroupFilter GuestFilter LoginFieldName UserFilter"},
    {"MessageExportSettings", "GlobalRelaySettings.SMTPUsername"},
    {"OpenIdSettings", "ButtonText"},
    {"SamlSettings", "AdminAttribute GuestAttribute LoginButtonText ScopingIDPName"},
    {"TeamSettings", "SiteName"},
};

constexpr Section HostSettings[] = {
    {"CacheSettings", "RedisAddress"},
    {"EmailSettings", "SMTPServer"},
    {"FileSettings", "AmazonS3Endpoint ExportAmazonS3Endpoint"},
    {"LdapSettings", "LdapServer"},
    {"MessageExportSettings", "GlobalRelaySettings.CustomSMTPServerName"},
};

constexpr Section Addresses[] = {
    {"AnnouncementSettings", "NoticesURL"},
    {"AutoTranslationSettings", "LibreTranslate.URL"},
    {"CloudSettings", "CWSAPIURL CWSURL PreviewModalBucketURL"},
    {"ElasticsearchSettings", "ConnectionURL"},
    {"EmailSettings", "PushNotificationServer"},
    {"FileSettings", "AzureEndpoint ExportAzureEndpoint"},
    {"GitLabSettings", "AuthEndpoint DiscoveryEndpoint TokenEndpoint UserAPIEndpoint"},
    {"GoogleSettings", "AuthEndpoint DiscoveryEndpoint TokenEndpoint UserAPIEndpoint"},
    {"ImageProxySettings", "RemoteImageProxyURL"},
    {"NativeAppSettings", "AndroidAppDownloadLink AppDownloadLink IosAppDownloadLink"},
    {"Office365Settings", "AuthEndpoint DiscoveryEndpoint TokenEndpoint UserAPIEndpoint"},
    {"OpenIdSettings", "AuthEndpoint DiscoveryEndpoint TokenEndpoint UserAPIEndpoint"},
    {"PluginSettings", "ChimeraOAuthProxyURL MarketplaceURL"},
    {"SamlSettings", "IdpMetadataURL IdpURL"},
    {"ServiceSettings", "DeleteAccountLink ImageProxyURL SiteURL WebsocketURL"},
    {"SupportSettings",
     "AboutLink ForgotPasswordLink HelpLink PrivacyPolicyLink ReportAProblemLink TermsOfServiceLink"},
};

QHash<QString, SettingKind> kindsByPath()
{
    QHash<QString, SettingKind> kinds;
    const auto add = [&kinds](std::span<const Section> sections, SettingKind kind) {
        for (const Section &section : sections) {
            const QString prefix = QString::fromLatin1(section.name) + u'.';
            for (const QString &setting : QString::fromLatin1(section.settings).split(u' '))
                kinds.insert(QString(prefix + setting).toLower(), kind);
        }
    };
    add(PlainSettings, SettingKind::Plain);
    add(LabelSettings, SettingKind::Label);
    add(HostSettings, SettingKind::Host);
    add(Addresses, SettingKind::Address);
    return kinds;
}

} // namespace

SettingKind kindOfSetting(const QString &path)
{
    static const QHash<QString, SettingKind> Kinds = kindsByPath();
    static const QRegularExpression Index(u"\\.[0-9]+$"_s);
    const QString name = path.toLower().remove(Index); // 5.x has `Url` where later versions have `URL`
    return Kinds.value(name, Kinds.value(QString(name.section(u'.', 0, 2) + u".*"_s), SettingKind::Secret));
}

} // namespace rollcall
